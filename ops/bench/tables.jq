# Turns the JSON rows of the benchmark $name into its table of docs/benchmarks.md, for all.sh.

def with_commas: if test("\\d{4}$") then (.[:-3] | with_commas) + "," + .[-3:] else . end;
# Three significant digits, but a whole number keeps all of its own.
def cell:
  if type == "array" then map(cell) | join(" / ")
  elif type != "number" then . // "–"
  elif . >= 100 then round | tostring | with_commas
  elif . >= 10 then . * 10 | round / 10 | tostring
  else . * 100 | round / 100 | tostring end;
def with_head: [.[0] | keys_unsorted] + map([.[]]);
def markdown: ("|---" * (.[0] | length) + "|") as $rule | map("| \(map(cell) | join(" | ")) |") | .[0], $rule, .[1:][];
def seconds: . / 1000;

def etcd: {
  requests: (.measure | rtrimstr("_per_second")), clients,
  "ours/s": .ours, "etcd/s": .etcd, ratio,
  "p99 ms, ours / etcd": [.ours_p99_ms, .etcd_p99_ms],
  "CPU µs, ours / etcd": [.ours_cpu_us, .etcd_cpu_us],
  failed: (.ours_errors + .etcd_errors)
};

def failover:
  {system: "ours", "min ms": .ours_min, "median ms": .ours, "max ms": .ours_max, "ratio of medians": .ratio},
  {system: "etcd", "min ms": .etcd_min, "median ms": .etcd, "max ms": .etcd_max, "ratio of medians": 1};

def handover: {system, "min ms": .min, "median ms": .median, "max ms": .max, failed: .errors};

def catch_up: {entries, "from the start, ms": .ms, "transfer alone, ms": .transfer_ms};

def users: {
  users,
  "encoded state, MB": .state_mb,
  "log and snapshots, MB": .store_mb,
  "memory after filling, MB": .resident_mb,
  "peak memory, MB": .peak_mb,
  "write, p99 ms": .write_p99_ms,
  "write during a snapshot, p99 ms": .write_in_snapshot_p99_ms,
  "slowest write, ms": .slowest_write_ms,
  "failed writes": .failed_writes,
  "failover, ms": .failover_ms,
  "snapshot under load, s": (.snapshot_ms | seconds),
  "restart, s": (.restart_ms | seconds),
  "catch-up from a snapshot, s": (.catch_up_ms | seconds),
  "join, s": (.join_ms | seconds),
  "backup, s": (.backup_ms | seconds),
  "`backup verify`, s": (.verify_ms | seconds),
  "restore, s": (.restore_ms | seconds),
  "data key rotation, s": (.rotation_ms | seconds),
  "task `statistics`, s": (.statistics_ms | seconds),
  "task `password-expiry`, s": (.password_expiry_ms | seconds),
  "task `password-age`, s": (.password_age_ms | seconds),
  "listing, CPU ms": .listing_cpu_ms,
  "dashboard, ms": .dashboard_ms,
  "empty report, ms": .empty_report_ms,
  "password step, p50 / p99 ms": [.reset_p50_ms, .reset_p99_ms]
};

def resets: select(.measure == "resets") | {
  "concurrent users": .at_once, "resets/s": .per_second,
  "whole reset, ms": [.whole_p50_ms, .whole_p99_ms],
  "password step, ms": [.step_p50_ms, .step_p99_ms],
  "LDAPS alone, ms": [.raw_p50_ms, .raw_p99_ms],
  "CPU ms per reset": .cpu_ms
};

def sites: select(.traffic == "mixed") | {
  connections, "requests/s": .per_second, "p50 / p99 ms": [.p50_ms, .p99_ms],
  "CPU µs, nodes / HAProxy": [.cpu_us, .proxy_cpu_us], failed: (.refused + .broken)
};

def rush: {
  server: {one_node: "one node", one_etcd: "one etcd server", through_haproxy: "HAProxy and three nodes"}[.server],
  "ms until all are served": .last_ms, failed
};

def flood: select(.measure == "flood") | {
  flood: .phase, "pages/s": .pages_per_second, "page, p99 ms": .page_p99_ms, "resets/s": .resets_per_second, "node memory, MB": .node_mb
};

def distance: select(.step == "whole") | {
  "user's node": .at, "round trip, ms": .round_trip_ms, "reset, ms": .ms, "ratio to minimum": .ratio
};

# The tools that set up a domain may print other lines.
split("\n") | map(select(startswith("{")) | fromjson)
| map(
  if $name == "etcd" then etcd
  elif $name == "failover" then failover
  elif $name == "handover" then handover
  elif $name == "catch_up" then catch_up
  elif $name == "users" then users
  elif $name == "resets" then resets
  elif $name == "sites" then sites
  elif $name == "rush" then rush
  elif $name == "flood" then flood
  else distance end
)
| if length == 0 then "\($name) printed no rows\n" | halt_error else with_head end
| if $name == "users" then transpose else . end
| markdown
