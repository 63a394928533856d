# Sourced behind domain.sh: lets the crowd's policy offer every method, with FreeRADIUS and services.py behind them.

need freeradius oathtool
# In the order in which Forgot my password offers them. The providers are far apart, since a name gets one message in 30 seconds.
methods=(provider:sms password app passkey recovery-code radius identity:eid provider:push)
services=http://127.0.0.1:24620
# Passkeys need a host name.
site=${site/127.0.0.1/localhost}
radius_rig() { RIG_LISTEN=127.0.0.1:24621 RIG_SECRET=the-secret-of-the-benchmark ops/rig/radius.sh "$1" "$work/radius"; }
stop_services() { kill "$services_pid"; radius_rig down; }

give_numbers() { # numbers of the crowd...
  local n
  for n in "$@"; do
    printf 'dn: CN=crowd%s,OU=Crowd,%s\nchangetype: modify\nreplace: mobile\nmobile: +49 30 555%s\n\n' "$n" "$base" "$n"
  done | ldbmodify -H "$domain/private/sam.ldb" --configfile="$domain/etc/smb.conf" >/dev/null
}

offer_factors() {
  local call revision
  ops/bench/services.py "${services##*:}" &
  services_pid=$!
  at_end+=(stop_services)
  radius_rig up
  call=(curl --silent --show-error --fail-with-body --cacert "$authority" https://127.0.0.1:24601/api/v1/factors
    --header "Authorization: Bearer $(pq 1 token create --api --name bench --scope read,config --json | jq -r .token)")
  revision=$("${call[@]}" --output /dev/null --write-out '%header{etag}')
  jq -n --arg at "$services" --arg site "$site" '
    { user_attribute: "sAMAccountName", timeout: 5000, digits: 6, life: 600000 } as $provider |
    {
      sites: [$site],
      radius: { label: "Token", user_attribute: "sAMAccountName", nas_identifier: "bench",
        servers: [{ address: "127.0.0.1:24621", secret: "the-secret-of-the-benchmark", timeout: 5000 }] },
      providers: [
        $provider + { name: "sms", label: "Text message", channel: "sms", phone_attributes: ["mobile"],
          start: { url: "\($at)/send", body: "to=%TO%&text=%MESSAGE%" } },
        $provider + { name: "push", label: "Push", channel: "push",
          start: { url: "\($at)/push", body: "user=%ACCOUNT%&id=%REQUESTID%&number=%NUMBER%" },
          poll: { url: "\($at)/poll", body: "id=%REQUESTID%", accepted: "approved" } }
      ],
      issuers: [{ name: "eid", label: "eID", url: $at, client: "bench", claim: "sub", attribute: "employeeID", assurance_values: [] }],
      staff: { second_factor_roles: [] }
    }' | "${call[@]}" --request PUT --json @- --header "If-Match: $revision" --output /dev/stderr
  edit_config '(.policies[0].workflows[] | select(.kind == "register") | .activities) +=
    [{ RegisterMethods: { offered: ["app", "passkey", "recovery-codes"] } }]'
}

edit_config() { # the arguments of jq
  pq 1 config export "$work/config.json" >/dev/null
  jq "$@" <"$work/config.json" >"$work/edited.json"
  pq 1 config import "$work/edited.json" >/dev/null
  # The page for the name shows a node's local state, which a read brings up to date.
  for node in 2 3; do pq $node config show >/dev/null; done
}

# This comes after the registrations: once a policy takes RADIUS, a user must pass it to register anything.
reset_by_every_method() {
  edit_config '
    ($ARGS.positional | map(if . == "password" then { Password: {} } else { Factor: . } end)) as $offered |
    .policies[0].lockout.threshold = 50 |
    (.policies[0].workflows[] | select(.kind == "forgot-password") | .activities[0]) = { AuthenticationMethods: { offered: $offered } }
    ' --args "${methods[@]}"
}

# Visitors have loopback addresses, so the list of networks decides where they are.
place_visitors() { # inside or outside, variant
  local network=127.0.0.0/8
  [ "$1" = inside ] || network=10.0.0.0/8
  edit_config --arg network "$network" --arg variant "$2" '
    .general.inside_networks = [$network] |
    .policies[0].safeguards += { outside_methods: 2, verify_by_number: true, inside_only_tasks: ["register"] } |
    if $variant == "closed" then
      .policies += [.policies[0] + { id: "00000000-0000-4000-8000-000000000002", name: "Open" }] |
      .policies[0].safeguards.inside_only_tasks += ["forgot-password"]
    else . end'
  tries=10 wait_for "visitors are $1 (see location.html)" is_visitor_at "$1"
}

is_visitor_at() { # inside or outside
  local page=$work/location.html expected='Enter your password' request csrf
  [ "$1" = inside ] || expected='This task is available only on'
  request=(curl --silent --location --cacert "$haproxy_dir/ca.crt" --cookie "$work/cookies" --cookie-jar "$work/cookies"
    "$site/self-service/start/register")
  "${request[@]}" >"$page"
  csrf=$(sed -n '/name="csrf"/{s/.*name="csrf" value="\([^"]*\).*/\1/p;q}' "$page")
  "${request[@]}" --data-urlencode "csrf=$csrf" --data name=ghost1 >>"$page"
  grep -q "$expected" "$page"
}

apply_preset() { # standard or migration
  local until=null
  methods=(passkey app recovery-code)
  if [ "$1" = migration ]; then
    until=$(date --date '+30 days' '+"%F"')
    methods+=(questions)
  fi
  pq 1 policy add --name Preset --domain CORP --group "CN=Served,OU=Crowd,$base" --preset standard >/dev/null
  edit_config --argjson until "$until" '.policies |= [.[1] + (.[0] | { id, qa }) | .methods.questions_until = $until]'
}
