# The operators' API. The test `described` writes the schemas from the types; the rest is written by hand.
# `sites/tests/sites/api/openapi.rs` holds its paths, methods, scopes and body limits against the table of routes, and
# `ops/rig/openapi.py` drives a running realm by it. Keep the layout of `paths`: one line for each path, method,
# `security` and `x-body-limit`.
openapi: 3.1.0
info:
  title: passquorum operators' API
  version: '1'
  description: |
    JSON over HTTPS, on every node that holds the realm key; a node in the perimeter has no API. Any of them takes any
    request and sends a change on to the leader.

    **Credentials.** `Authorization: Bearer pqa1.…`, a token from `POST /api/v1/api-tokens`. Under `security` stands the one
    scope that a route needs; no scope holds another. Over the node's local socket no token is asked for. There are no
    cookies, so that no browser can be made to send a request in somebody's name.

    **What scopes lead to.** Scopes and the roles of the Admin site have nothing to do with each other: a token may what its scopes
    say, whoever made it. `config` changes everything that is configured, the administrators too; `nodes` lets a voter in, which
    is given the realm's keys, and makes tokens of the scopes that its own has; `backup` takes a copy of everything, those keys too;
    `profiles` brings in the answers with which a password is reset. Keep such tokens as the realm itself, and give programs that
    only watch `read` alone. `workflows` leads to no more than a stranger with a browser can do, and `helpdesk` to nothing without an
    operator who signs in. `first-password` can take over accounts that are new and have never logged on. `contacts` chooses where
    a user's second proof from outside goes, after seven days in which they can object. `unlock` gives a guesser of passwords new tries, three times a day. `reports` changes
    nothing, but shows the names of users and the details of the audit.

    **Refusals** are `application/problem+json` (RFC 9457) with a stable `code`; `passquorum doctor --explain CODE` tells of
    each. A path that is none of these is answered with 404 `PQ-NOT-FOUND`, a method that a path does not take with 405
    `PQ-BAD-INPUT`. 503 means that nothing was done: repeat after `Retry-After` seconds. 504 means that the change may
    have happened: look before you repeat, or send an `Idempotency-Key` where one is taken.

    **Bodies** are one JSON object, in which an unknown field is refused. `Content-Type` is not looked at. More bytes than
    `x-body-limit` says are refused with 413, where a route reads a body at all.

    **Answers can grow.** Ignore a field that you do not know, also where `additionalProperties` is false. `x-extensible-enum` lists
    the values that this release sends and accepts, and `x-extensible-pattern` matches them. A later release can send others.

    **Revisions.** What has a revision is answered with it as a strong `ETag`. A change of the configuration names the
    revision that it is based on, in `If-Match` or as `base`, and is refused with 412 and the `current` one if that is not
    in force any more.

    **Limits.** 429 for an address that has as many requests under way as it may (`Retry-After: 1`), or that sent 30 wrong
    tokens within a minute (`Retry-After: 60`); a right token is taken all the same.

    **Times** are milliseconds since 1970 in UTC, spans milliseconds.
servers:
  - url: /
security: []
tags:
  - {name: realm, description: 'State of the realm'}
  - {name: labels, description: 'Small notes that the realm stores'}
  - {name: config, description: The realm configuration}
  - {name: nodes, description: 'Nodes, tokens, keys and upgrades'}
  - {name: directory, description: What the realm keeps in the directory}
  - {name: mail, description: Mail servers and the outbox}
  - {name: webhooks, description: 'HTTP receivers of audit records'}
  - {name: passwords, description: 'Password rules, and their enforcement on domain controllers'}
  - {name: offline, description: 'Offline reset: keys and computers'}
  - {name: factors, description: 'The services behind factors, and the sign-in of staff'}
  - {name: history, description: 'The stores that keep audit records beyond the window'}
  - {name: reports, description: 'Reports about users, and the audit log'}
  - {name: tasks, description: What the realm does once a day}
  - {name: profiles, description: Users and their profiles}
  - {name: self-service, description: Workflows for people who talk to a program}
  - {name: helpdesk, description: The Helpdesk site's work for operators who do it with a program}
  - {name: monitoring, description: What load balancers and monitors ask}

paths:
  /live:
    get:
      operationId: live
      tags: [monitoring]
      summary: Whether the process serves.
      security: []
      responses:
        '200': {description: It does., content: {text/plain: {schema: {const: "alive\n"}}}}
  /ready:
    get:
      operationId: ready
      tags: [monitoring]
      summary: Whether the node should get traffic.
      security: []
      responses:
        '200': {description: It should., content: {application/json: {schema: {$ref: '#/components/schemas/Readiness'}}}}
        '503': {description: 'It should not, and why.', content: {application/json: {schema: {$ref: '#/components/schemas/Readiness'}}}}
  /status:
    get:
      operationId: nodeStatus
      tags: [monitoring]
      summary: The cluster and the node's own part, as this node knows them.
      description: Without a token for the node's own host, the realm's nodes and the monitors of the configuration.
      security: [{}, {token: [read]}]
      responses:
        '200': {description: The status., content: {application/json: {schema: {$ref: '#/components/schemas/NodeStatus'}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /metrics:
    get:
      operationId: metrics
      tags: [monitoring]
      summary: Metrics for Prometheus.
      description: Without a token for the node's own host, the realm's nodes and the monitors of the configuration.
      security: [{}, {token: [read]}]
      responses:
        '200': {description: The text format 0.0.4., content: {text/plain: {schema: {type: string}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/openapi.yaml:
    get:
      operationId: document
      tags: [realm]
      summary: This document.
      security: []
      x-body-limit: 65536
      responses:
        '200': {description: The document., content: {application/yaml: {schema: {type: string}}}}
        '429': {$ref: '#/components/responses/TooMany'}
  /api/v1/status:
    get:
      operationId: status
      tags: [realm]
      summary: The cluster as this node sees it.
      security: [{token: [read]}]
      x-body-limit: 65536
      responses:
        '200': {description: The status., content: {application/json: {schema: {$ref: '#/components/schemas/ClusterStatus'}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/notices:
    get:
      operationId: listNotices
      tags: [realm]
      summary: Lasting warnings about the configuration.
      security: [{token: [read]}]
      x-body-limit: 65536
      responses:
        '200': {description: The notices., content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/RealmNotice'}}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/audit:
    get:
      operationId: auditRecords
      tags: [realm]
      summary: 'A run of the audit window, oldest first. Details stay sealed.'
      security: [{token: [read]}]
      x-body-limit: 65536
      parameters:
        - {name: after, in: query, description: Only records with a higher number., schema: {type: integer, minimum: 0, default: 0}}
        - {name: limit, in: query, description: At most so many., schema: {type: integer, minimum: 1, maximum: 1000, default: 200}}
        - {name: form, in: query, description: '`flat` gives readable records, without names and notes.', schema: {enum: [native, flat], default: native}}
      responses:
        '200': {description: The records., content: {application/json: {schema: {$ref: '#/components/schemas/AuditPage'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/drills:
    post:
      operationId: recordDrill
      tags: [realm]
      summary: Leaves the beginning or the end of a drill in the audit, and keeps its report for the Admin site.
      security: [{token: [nodes]}]
      x-body-limit: 1048576
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Drill'}}}}
      responses:
        '204': {description: Recorded.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/drills/watches:
    post:
      operationId: beginWatch
      tags: [realm]
      summary: Begins a drill that watches a failover, and gives it a pass for each site URL.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      responses:
        '200': {description: Begun., content: {application/json: {schema: {$ref: '#/components/schemas/Watch'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/labels/{key}:
    parameters:
      - {name: key, in: path, required: true, description: Printable ASCII without spaces., schema: {type: string, minLength: 1, maxLength: 256, pattern: '^[!-~]+$'}}
    get:
      operationId: getLabel
      tags: [labels]
      summary: A label's bytes as they were put.
      security: [{token: [labels]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
      responses:
        '200': {description: The value., headers: {ETag: {$ref: '#/components/headers/ETag'}}, content: {application/octet-stream: {}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: putLabel
      tags: [labels]
      summary: Writes a label.
      description: 'A value has up to 64 KiB, and all labels together up to 512 MiB. At that limit you can still replace a label by one of the same size or smaller.'
      security: [{token: [labels]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/IfMatchLabel'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody: {required: false, description: 'Any bytes, none too.', content: {application/octet-stream: {schema: {type: string, format: binary}}}}
      responses:
        '200': {$ref: '#/components/responses/LabelWritten'}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: removeLabel
      tags: [labels]
      summary: Removes a label.
      security: [{token: [labels]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/IfMatchLabel'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '200': {$ref: '#/components/responses/LabelWritten'}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/config:
    get:
      operationId: getConfig
      tags: [config]
      summary: The configuration in force. Secrets in it are sealed.
      security: [{token: [read]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
      responses:
        '200': {description: The configuration., headers: {ETag: {$ref: '#/components/headers/ETag'}}, content: {application/json: {schema: {$ref: '#/components/schemas/RealmConfig'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: replaceConfig
      tags: [config]
      summary: Replaces the whole configuration. The revision in the body is not looked at.
      security: [{token: [config]}]
      x-body-limit: 1048576
      parameters:
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/Abandon'}
        - {$ref: '#/components/parameters/Force'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/RealmConfig'}}}}
      responses:
        '200': {$ref: '#/components/responses/ConfigChanged'}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '428': {$ref: '#/components/responses/BaseMissing'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    patch:
      operationId: patchConfig
      tags: [config]
      summary: Changes only what a JSON merge patch names.
      description: 'A list of objects is patched like an object. Its keys are ids, names or kinds. An object without a name also goes by its index, but such a patch is not safe to repeat. The key `-` adds an object, unless the list has an equal one. The type `application/merge-patch+json` works too.'
      security: [{token: [config]}]
      x-body-limit: 1048576
      parameters:
        - {name: If-Match, in: header, description: Only if the configuration has this revision., schema: {type: string, pattern: '^"[0-9]+"$'}}
        - {name: dry_run, in: query, description: Only returns the plan., schema: {type: boolean}}
        - {name: comment, in: query, description: The reason for the history., schema: {type: string, maxLength: 500}}
        - {$ref: '#/components/parameters/Abandon'}
        - {$ref: '#/components/parameters/Force'}
      requestBody: {required: true, content: {application/json: {schema: {type: object}}}}
      responses:
        '200': {$ref: '#/components/responses/ConfigChanged'}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/config/changes:
    post:
      operationId: changeConfig
      tags: [config]
      summary: Makes one change on top of a revision.
      security: [{token: [config]}]
      x-body-limit: 1048576
      parameters:
        - {$ref: '#/components/parameters/Abandon'}
        - {$ref: '#/components/parameters/Force'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ChangeRequest'}}}}
      responses:
        '200': {$ref: '#/components/responses/ConfigChanged'}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/safeguards:
    get:
      operationId: listSafeguards
      tags: [config]
      summary: Which recommended safeguards are on, and what the others need.
      security: [{token: [read]}]
      x-body-limit: 65536
      responses:
        '200': {description: The safeguards., content: {application/json: {schema: {$ref: '#/components/schemas/SafeguardList'}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: turnOnSafeguards
      tags: [config]
      summary: Turns on the recommended safeguards that lack nothing, in one revision.
      security: [{token: [config]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/SafeguardsRequest'}}}}
      responses:
        '200': {description: The safeguards., content: {application/json: {schema: {$ref: '#/components/schemas/SafeguardList'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/config/portable:
    post:
      operationId: exportConfig
      tags: [config]
      summary: The configuration for another realm, passwords included, sealed to a recipient.
      security: [{token: [backup]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Recipient'}}}}
      responses:
        '200': {description: The sealed file., content: {application/octet-stream: {}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    put:
      operationId: importConfig
      tags: [config]
      summary: Puts another realm's configuration in force here. Passwords come in clear and are sealed first.
      security: [{token: [config]}]
      x-body-limit: 1048576
      parameters:
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/Force'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/PortableConfig'}}}}
      responses:
        '200': {$ref: '#/components/responses/ConfigChanged'}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '428': {$ref: '#/components/responses/BaseMissing'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/workflows/export:
    post:
      operationId: exportWorkflows
      tags: [config]
      summary: Workflows of a policy for another realm, signed by this one's authority.
      security: [{token: [config]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/WorkflowExport'}}}}
      responses:
        '200': {description: The signed text., content: {application/toml: {schema: {type: string}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/workflows/plan:
    post:
      operationId: planWorkflows
      tags: [config]
      summary: What a signed text of workflows would change in a policy.
      description: |
        Nothing is changed. `POST /api/v1/config/changes` takes `base` and `change` as they are answered. Questions that a workflow asks for
        one by one are those with the same words on the policy's list, or else with the same id; the answer 422 names what is missing there.
      security: [{token: [config]}]
      x-body-limit: 1048576
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/WorkflowImport'}}}}
      responses:
        '200': {description: What would change., content: {application/json: {schema: {$ref: '#/components/schemas/WorkflowPlan'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/workflows/run:
    post:
      operationId: beginWorkflow
      tags: [self-service]
      summary: Begins a workflow of the Self-Service site for somebody who talks to a program.
      description: |
        For a portal, a chat bot or a telephone system. The answer is the first step, as the person's browser would be shown it; a name that is
        nobody's gets one too. `run` is the state of the run, sealed: it goes back with each step, to any node, with the same token. Keep it as a
        browser keeps a cookie.

        The person's address is the caller's, or what `X-Forwarded-For` says where the caller is one of the node's `site.trusted_proxies`;
        tasks and attempts are counted for it. `detail` of a refusal is for the person, in their language.
      security: [{token: [workflows]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Beginning'}}}}
      responses:
        '200': {description: The first step., content: {application/json: {schema: {$ref: '#/components/schemas/Turn'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '410': {$ref: '#/components/responses/RunOver'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/Locked'}
        '500': {$ref: '#/components/responses/StepFailed'}
        '502': {$ref: '#/components/responses/StepRefused'}
        '503': {$ref: '#/components/responses/StepUnavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/workflows/step:
    post:
      operationId: takeStep
      tags: [self-service]
      summary: Takes the present step of a run, or looks at it.
      description: |
        With `fields` the step is taken; without, it is told again and nothing is done. The answer is the next step, the same one with
        `problems`, or the end. What a step does to an account or a profile, and what command it runs, is done once, however often it is
        sent: a repetition is refused with 409. Anything else is done again, and a wrong answer counts again: after a lost answer, look first.

        Go on with the `run` of the latest answer; a refusal has one too where the run has moved.
      security: [{token: [workflows]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/StepTaken'}}}}
      responses:
        '200': {description: Where the run is now., content: {application/json: {schema: {$ref: '#/components/schemas/Turn'}}}}
        '400': {$ref: '#/components/responses/BadStep'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/StepConflict'}
        '410': {$ref: '#/components/responses/RunOver'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/Locked'}
        '500': {$ref: '#/components/responses/StepFailed'}
        '502': {$ref: '#/components/responses/StepRefused'}
        '503': {$ref: '#/components/responses/StepUnavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/helpdesk/sign-in:
    post:
      operationId: signInOperator
      tags: [helpdesk]
      summary: Signs an operator of the helpdesk in, for a program that they work with.
      description: |
        For the software of a service desk. The token alone sees and does nothing: who signs in here may do what they may do on the Helpdesk
        site, under the same rules, and wrong passwords count and lock as there. An integration that runs unattended has an account of its own
        in a group of the helpdesk.

        While the role `helpdesk` needs a second factor, the answer is 403 with a `run`. Send that to `passOperatorFactor`.

        `session` is sealed: send it with each request, to any node, with the same token, until it ends. Keep it as a browser keeps a cookie, and
        the password not at all. `detail` of a refusal is for the operator, in their language.
      security: [{token: [helpdesk]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/OperatorSignIn'}}}}
      responses:
        '200': {description: Signed in., content: {application/json: {schema: {$ref: '#/components/schemas/OperatorSession'}}}}
        '400': {$ref: '#/components/responses/HelpRefused'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/Locked'}
        '500': {$ref: '#/components/responses/Internal'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/helpdesk/sign-in/factor:
    post:
      operationId: passOperatorFactor
      tags: [helpdesk]
      summary: Takes one step of an operator's second factor.
      description: |
        With `run` alone it returns the step. Then send the step's `fields`, or one of `other_methods` as `method`, until the answer has a
        `session`. Each answer, and each refusal of a wrong code, has the `run` for the next request. A run lasts ten minutes.

        An operator without a factor is asked for an administrator's passcode, and then registers one.
      security: [{token: [helpdesk]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/OperatorFactor'}}}}
      responses:
        '200': {description: 'The next step, or the session.', content: {application/json: {schema: {oneOf: [{$ref: '#/components/schemas/OperatorFactorStep'}, {$ref: '#/components/schemas/OperatorSession'}]}}}}
        '400': {$ref: '#/components/responses/HelpRefused'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RunOver'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/Locked'}
        '500': {$ref: '#/components/responses/Internal'}
        '502': {$ref: '#/components/responses/StepRefused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/helpdesk/sign-out:
    post:
      operationId: signOutOperator
      tags: [helpdesk]
      summary: Ends an operator's session on every node.
      security: [{token: [helpdesk]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/OperatorSignOut'}}}}
      responses:
        '204': {description: Done.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '410': {$ref: '#/components/responses/RunOver'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/helpdesk/person:
    post:
      operationId: lookUpPerson
      tags: [helpdesk]
      summary: Tells where somebody stands, and what the operator may do for them now.
      description: |
        What the person's page on the Helpdesk site shows. Whom the operator may not help is not told from nobody. `tasks` and `workflows` are
        empty while `caller` has to be verified.
      security: [{token: [helpdesk]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/PersonSearch'}}}}
      responses:
        '200': {description: The person., content: {application/json: {schema: {$ref: '#/components/schemas/HelpedPerson'}}}}
        '400': {$ref: '#/components/responses/HelpRefused'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '410': {$ref: '#/components/responses/RunOver'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/Locked'}
        '500': {$ref: '#/components/responses/Internal'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/helpdesk/answers:
    post:
      operationId: showAnswers
      tags: [helpdesk]
      summary: Tells the answers of a caller whom the operator is to verify by comparing.
      description: |
        Where `caller` is `to-compare`. That they were shown is in the audit, and counts as an attempt until `verify` says that the caller knows them.
      security: [{token: [helpdesk]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/AnswersAsked'}}}}
      responses:
        '200': {description: 'The answers, in `person.caller`; send `proof` with what comes next.', content: {application/json: {schema: {$ref: '#/components/schemas/HelpdeskTold'}}}}
        '400': {$ref: '#/components/responses/HelpRefused'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '410': {$ref: '#/components/responses/RunOver'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/Locked'}
        '500': {$ref: '#/components/responses/Internal'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/helpdesk/withdraw-passcode:
    post:
      operationId: withdrawPasscodeAsOperator
      tags: [helpdesk]
      summary: Withdraws a user's unused passcode.
      description: |
        The caller need not be verified. The answer says whether there was a passcode.
        A request for approval from before the user's objection ends too.
      security: [{token: [helpdesk]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/AnswersAsked'}}}}
      responses:
        '200': {description: The result., content: {application/json: {schema: {$ref: '#/components/schemas/HelpdeskTold'}}}}
        '400': {$ref: '#/components/responses/HelpRefused'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '410': {$ref: '#/components/responses/RunOver'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/Locked'}
        '500': {$ref: '#/components/responses/Internal'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/helpdesk/verify:
    post:
      operationId: verifyCaller
      tags: [helpdesk]
      summary: Takes what a caller said.
      description: |
        A wrong answer counts as if the person had given it. Send the `proof` of the answer with everything that is then done for this person: it
        holds for this operator and this token, as long as the policy says.
      security: [{token: [helpdesk]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/CallerSaid'}}}}
      responses:
        '200': {description: 'The caller is verified, or a method has a further step.', content: {application/json: {schema: {$ref: '#/components/schemas/HelpdeskTold'}}}}
        '400': {$ref: '#/components/responses/HelpRefused'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '410': {$ref: '#/components/responses/RunOver'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/Locked'}
        '500': {$ref: '#/components/responses/Internal'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/helpdesk/approvals:
    post:
      operationId: reviewApprovals
      tags: [helpdesk]
      summary: Lists other operators' requests for approval, and decides one.
      description: |
        Without `decide` it changes nothing. The operator's own request gets 403. Any other that they may not decide is not found.
      security: [{token: [helpdesk]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ApprovalsRequest'}}}}
      responses:
        '200': {description: The requests that still wait for this operator., content: {application/json: {schema: {$ref: '#/components/schemas/ApprovalList'}}}}
        '400': {$ref: '#/components/responses/HelpRefused'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '410': {$ref: '#/components/responses/RunOver'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/Locked'}
        '500': {$ref: '#/components/responses/Internal'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/helpdesk/task:
    post:
      operationId: doHelpdeskTask
      tags: [helpdesk]
      summary: Does one task for a person.
      description: |
        403 too where the policy does not allow it, or the caller has to be verified first. A password that was made and a passcode are in this answer
        and nowhere else. `unknown` as `outcome` means that the directory gave no answer: the password may be set, or not.

        Where no answer came, or 504, send the same again with the same `Idempotency-Key`. What surely was not done is then tried anew. 409 says that
        it is done, or may be, or that something else is under way for this person: `conflict` says which. A made password or a passcode
        whose answer was lost is known to nobody: ask for another one under a new key, which takes its place.
      security: [{token: [helpdesk]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/TaskOnce'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TaskAsked'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/HelpdeskTold'}}}}
        '400': {$ref: '#/components/responses/HelpRefused'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/StepConflict'}
        '410': {$ref: '#/components/responses/RunOver'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/PasswordRefused'}
        '429': {$ref: '#/components/responses/Locked'}
        '500': {$ref: '#/components/responses/Internal'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/StepUnavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/helpdesk/workflow:
    post:
      operationId: runHelpdeskWorkflow
      tags: [helpdesk]
      summary: Does the tasks of a workflow of the helpdesk, one after the other.
      description: |
        It ends with the first task that fails, and is then answered by 200 too, since some of it may be done: look at `outcome`. No task is begun
        where it is answered with a problem, unless that is 504. One that was begun is used up with its `Idempotency-Key`, however it ended: where its
        answer was lost, and the same is refused with 409, see how the person stands and go on from there under a new key.

        Some workflows ask something first, `first` of the person's `workflows`: send what the operator entered as `first`. An administrator's
        script and command judge it: 403 with the reason where they refuse, and 504 where the command gave no answer, whose detail says that no
        task was begun. The `Idempotency-Key` is used up once a command refused or gave no answer.
      security: [{token: [helpdesk]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/TaskOnce'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/WorkflowAsked'}}}}
      responses:
        '200': {description: What came of it., content: {application/json: {schema: {$ref: '#/components/schemas/HelpdeskTold'}}}}
        '400': {$ref: '#/components/responses/HelpRefused'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/StepConflict'}
        '410': {$ref: '#/components/responses/RunOver'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/PasswordRefused'}
        '429': {$ref: '#/components/responses/Locked'}
        '500': {$ref: '#/components/responses/StepFailed'}
        '502': {$ref: '#/components/responses/StepRefused'}
        '503': {$ref: '#/components/responses/StepUnavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/config/revisions:
    get:
      operationId: listRevisions
      tags: [config]
      summary: The kept revisions, the latest first.
      description: Needs the scope of who may configure, since notes hold names of people.
      security: [{token: [config]}]
      x-body-limit: 65536
      parameters:
        - {name: after, in: query, description: Only later ones., schema: {type: integer, minimum: 0}}
      responses:
        '200': {description: The revisions., content: {application/json: {schema: {$ref: '#/components/schemas/RevisionPage'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/config/revisions/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 18446744073709551615}}
    get:
      operationId: getRevision
      tags: [config]
      summary: The configuration as it was.
      security: [{token: [read]}]
      x-body-limit: 65536
      responses:
        '200': {description: The configuration., headers: {ETag: {$ref: '#/components/headers/ETag'}}, content: {application/json: {schema: {$ref: '#/components/schemas/RealmConfig'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/config/rollback:
    post:
      operationId: rollBack
      tags: [config]
      summary: Makes a new revision with the contents of an old one.
      security: [{token: [config]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/Abandon'}
        - {$ref: '#/components/parameters/Force'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Rollback'}}}}
      responses:
        '200': {$ref: '#/components/responses/ConfigChanged'}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/connections/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
    put:
      operationId: putConnection
      tags: [config]
      summary: Adds a domain connection, or replaces the one with this id.
      security: [{token: [config]}]
      x-body-limit: 1048576
      parameters:
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/Abandon'}
        - {$ref: '#/components/parameters/Force'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewConnection'}}}}
      responses:
        '200': {$ref: '#/components/responses/ConfigChanged'}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '428': {$ref: '#/components/responses/BaseMissing'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/connections/{id}/account:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
    put:
      operationId: putAccount
      tags: [config]
      summary: Replaces a connection's service account, if a domain controller accepts the new one.
      security: [{token: [config]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/Force'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewAccount'}}}}
      responses:
        '200': {$ref: '#/components/responses/ConfigChanged'}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '428': {$ref: '#/components/responses/BaseMissing'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/connections/{id}/adopt:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
    post:
      operationId: adoptObjects
      tags: [config]
      summary: Lets a configured name stand for the group or OU that has it now.
      security: [{token: [config]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/AdoptRequest'}}}}
      responses:
        '200': {description: The adopted names., content: {application/json: {schema: {$ref: '#/components/schemas/AdoptResponse'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/connections/{id}/rights:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
    post:
      operationId: checkRights
      tags: [config]
      summary: Checks the service account's permissions. Nothing is changed.
      security: [{token: [config]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Places'}}}}
      responses:
        '200': {description: What was found., content: {application/json: {schema: {$ref: '#/components/schemas/RightsReport'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/connections/{id}/selftest:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
    post:
      operationId: selfTestDirectory
      tags: [config]
      summary: Tests the connection's controllers on throw-away users, which it creates in an OU and deletes.
      description: A client that closes the connection stops the test, which still deletes its objects.
      security: [{token: [config]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/Prefer'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/SelfTest'}}}}
      responses:
        '200': {description: 'One line for each check, as `x-line` says; see the schema.', content: {application/x-ndjson: {schema: {type: string}, x-line: {$ref: '#/components/schemas/SelfTestLine'}}, application/json: {schema: {$ref: '#/components/schemas/SelfTestResults'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/PartlyFailed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/nodes:
    get:
      operationId: listNodes
      tags: [nodes]
      summary: Every node there ever was, by id.
      security: [{token: [read]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
      responses:
        '200': {description: The nodes., content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Node'}}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/nodes/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 18446744073709551615}}
    delete:
      operationId: removeNode
      tags: [nodes]
      summary: Removes a node.
      description: Removing a voter or site learner begins a new data key, which earlier backups lack. Without a schedule, take a new backup afterwards.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      parameters:
        - {name: force, in: query, description: Give up the last spare voter., schema: {type: boolean, default: false}}
      responses:
        '204': {description: Done., headers: {Passquorum-Warning: {$ref: '#/components/headers/Warning'}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/nodes/{id}/promote:
    parameters:
      - {name: id, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 18446744073709551615}}
    post:
      operationId: promoteNode
      tags: [nodes]
      summary: Makes a learner a voter.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      responses:
        '204': {description: Done.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/nodes/{id}/role:
    parameters:
      - {name: id, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 18446744073709551615}}
    put:
      operationId: setNodeRole
      tags: [nodes]
      summary: Makes a site learner a voter or a voter a site learner.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      parameters:
        - {name: force, in: query, description: Go on although another node is down or behind., schema: {type: boolean, default: false}}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewNodeRole'}}}}
      responses:
        '204': {description: Done., headers: {Passquorum-Warning: {$ref: '#/components/headers/Warning'}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/nodes/{id}/switch:
    parameters:
      - {name: id, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 18446744073709551615}}
    post:
      operationId: switchVoter
      tags: [nodes]
      summary: Makes a node the only voter and the present voter a site learner.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      parameters:
        - {name: force, in: query, description: Go on although another node is down or behind., schema: {type: boolean, default: false}}
      responses:
        '204': {description: Done., headers: {Passquorum-Warning: {$ref: '#/components/headers/Warning'}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/nodes/{id}/address:
    parameters:
      - {name: id, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 18446744073709551615}}
    put:
      operationId: moveNode
      tags: [nodes]
      summary: Peers reach a node elsewhere from now on.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Place'}}}}
      responses:
        '204': {description: Done.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/nodes/{id}/zone:
    parameters:
      - {name: id, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 18446744073709551615}}
    put:
      operationId: setZone
      tags: [nodes]
      summary: Sets the zone of a node.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewZone'}}}}
      responses:
        '204': {description: Done.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: removeZone
      tags: [nodes]
      summary: Removes the zone of a node.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      responses:
        '204': {description: Done.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/nodes/{id}/standby:
    parameters:
      - {name: id, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 18446744073709551615}}
    put:
      operationId: setStandby
      tags: [nodes]
      summary: Sets whether the only voter switches to this site learner before it stops.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewStandby'}}}}
      responses:
        '204': {description: Done.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/nodes/{id}/tie-breaker:
    parameters:
      - {name: id, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 18446744073709551615}}
    put:
      operationId: setTieBreaker
      tags: [nodes]
      summary: Sets whether a voter hands leadership on.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewTieBreaker'}}}}
      responses:
        '204': {description: Done.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/nodes/{id}/site-url:
    parameters:
      - {name: id, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 18446744073709551615}}
    put:
      operationId: setSiteUrl
      tags: [nodes]
      summary: Where browsers reach a node.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewSiteUrl'}}}}
      responses:
        '204': {description: Done.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/leader/transfer:
    post:
      operationId: transferLeader
      tags: [nodes]
      summary: Moves leadership to a voter, or away from the present leader.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      requestBody: {required: false, content: {application/json: {schema: {$ref: '#/components/schemas/Transfer'}}}}
      responses:
        '200': {description: Who leads now., content: {application/json: {schema: {$ref: '#/components/schemas/Leader'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/join-tokens:
    get:
      operationId: listJoinTokens
      tags: [nodes]
      summary: 'The join tokens, used and ended ones too: what each is for, who made it, and which node used it.'
      security: [{token: [nodes]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
      responses:
        '200': {description: The tokens without their secrets., content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/ListedJoinToken'}}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: createJoinToken
      tags: [nodes]
      summary: Makes a join token for a role or in a node's place.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewJoinToken'}}}}
      responses:
        '201': {description: The token; it is in no other answer., content: {application/json: {schema: {$ref: '#/components/schemas/Token'}}}, headers: {Passquorum-Warning: {$ref: '#/components/headers/Warning'}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/join-tokens/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
    delete:
      operationId: revokeJoinToken
      tags: [nodes]
      summary: Revokes a join token that no node has used.
      description: A used one says where its node comes from, and stays.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      responses:
        '204': {description: Done.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/api-tokens:
    get:
      operationId: listApiTokens
      tags: [nodes]
      summary: 'The API tokens: what each may do, who made it, when it ends, and when it was last used.'
      security: [{token: [nodes]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
      responses:
        '200': {description: The tokens without their secrets., content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/ListedApiToken'}}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: createApiToken
      tags: [nodes]
      summary: Makes an API token. Nobody gives a scope that they do not hold.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewApiToken'}}}}
      responses:
        '201': {description: The token; it is in no other answer., content: {application/json: {schema: {$ref: '#/components/schemas/Token'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/api-tokens/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
    delete:
      operationId: revokeApiToken
      tags: [nodes]
      summary: Revokes an API token. Its id stands between the dots of its text.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      responses:
        '204': {description: Done.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/api-tokens/{id}/revoke:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
    post:
      operationId: revokeApiTokenAndListDescendants
      tags: [nodes]
      summary: Revokes an API token and lists the tokens that it made. It can revoke those too.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TokenRevocation'}}}}
      responses:
        '200': {description: The token is revoked., content: {application/json: {schema: {$ref: '#/components/schemas/TokenDescendants'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/join:
    post:
      operationId: join
      tags: [nodes]
      summary: Lets a node in. The join token in the body is the credential.
      security: []
      x-body-limit: 65536
      parameters:
        - {name: passquorum-supported-level, in: header, description: The highest feature level of the node's program. Without it the program counts as too old., schema: {type: integer, minimum: 1}}
        - {name: passquorum-storage-engine, in: header, description: It has no effect. Every realm accepts both engines., schema: {enum: [journal, sled]}}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/JoinRequest'}}}}
      responses:
        '200': {description: What the node needs., content: {application/json: {schema: {$ref: '#/components/schemas/JoinGrant'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/backups:
    post:
      operationId: makeBackup
      tags: [nodes]
      summary: A backup of the whole realm, sealed to a recipient.
      description: A backup that breaks off ends the connection before the end of the body. If the history is unreadable, the file lacks it, and a header warns.
      security: [{token: [backup]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BackupRequest'}}}}
      responses:
        '200': {description: The sealed file., content: {application/octet-stream: {}}, headers: {Passquorum-Warning: {$ref: '#/components/headers/Warning'}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/backups/schedule:
    get:
      operationId: showBackups
      tags: [nodes]
      summary: The schedule of backups, and each node's last backup and failure.
      security: [{token: [read]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
      responses:
        '200': {description: The status., content: {application/json: {schema: {$ref: '#/components/schemas/BackupStatus'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: putBackupSchedule
      tags: [nodes]
      summary: Sets the schedule. After a change every node takes a backup.
      security: [{token: [backup]}]
      x-body-limit: 65536
      parameters:
        - {name: force, in: query, description: Save although this node cannot write to the new folder., schema: {type: boolean, default: false}}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BackupSchedule'}}}}
      responses:
        '200': {description: Set., content: {application/json: {schema: {$ref: '#/components/schemas/BackupScheduleChange'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: removeBackupSchedule
      tags: [nodes]
      summary: Removes the schedule. The files stay.
      security: [{token: [backup]}]
      x-body-limit: 65536
      responses:
        '200': {description: Removed., content: {application/json: {schema: {$ref: '#/components/schemas/BackupScheduleChange'}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/backups/run:
    post:
      operationId: runBackups
      tags: [nodes]
      summary: Lets every node take its scheduled backup now.
      security: [{token: [backup]}]
      x-body-limit: 65536
      responses:
        '202': {description: A node has finished when it reports this round., content: {application/json: {schema: {$ref: '#/components/schemas/BackupStatus'}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/backups/completed:
    post:
      operationId: recordBackup
      tags: [nodes]
      summary: Reports that a downloaded backup is a complete file. Read `keys` from the schedule before the download.
      security: [{token: [backup]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/BackupSummary'}}}}
      responses:
        '204': {description: Recorded.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/keys:
    get:
      operationId: showKeys
      tags: [nodes]
      summary: The generations of the data key, and what each still seals.
      security: [{token: [read]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
      responses:
        '200': {description: 'The keys, never their material.', content: {application/json: {schema: {$ref: '#/components/schemas/Keys'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/keys/ca:
    post:
      operationId: rotateCa
      tags: [nodes]
      summary: Takes a step of the CA's replacement.
      description: A step that is taken already does nothing. Repeat `begin` while the keys show the phase `data-key`.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/CaStep'}}}}
      responses:
        '204': {description: The nodes do the rest.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/keys/rotate:
    post:
      operationId: rotateKey
      tags: [nodes]
      summary: Begins a new data key.
      description: Earlier backups cannot decrypt the profiles that are saved with it. Without a schedule, take a new backup afterwards.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      responses:
        '202': {description: The new generation., content: {application/json: {schema: {$ref: '#/components/schemas/Generation'}}}, headers: {Passquorum-Warning: {$ref: '#/components/headers/Warning'}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/keys/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 18446744073709551615}}
    delete:
      operationId: retireKey
      tags: [nodes]
      summary: Takes an older generation of the data key out.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      responses:
        '204': {description: Done., headers: {Passquorum-Warning: {$ref: '#/components/headers/Warning'}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/certificate/renew:
    post:
      operationId: renewCertificate
      tags: [nodes]
      summary: Renews the certificate of the node that is asked.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      responses:
        '200': {description: When the new one ends., content: {application/json: {schema: {$ref: '#/components/schemas/CertificateEnd'}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/upgrade:
    get:
      operationId: upgradeStatus
      tags: [nodes]
      summary: What each node supports. Asks every node.
      security: [{token: [read]}]
      x-body-limit: 65536
      responses:
        '200': {description: The levels., content: {application/json: {schema: {$ref: '#/components/schemas/UpgradeStatus'}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/upgrade/finalise:
    post:
      operationId: finaliseUpgrade
      tags: [nodes]
      summary: Raises the feature level of the realm, and turns safeguards and backups on.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      requestBody: {required: false, content: {application/json: {schema: {$ref: '#/components/schemas/FinaliseRequest'}}}}
      responses:
        '200': {description: 'The level from now on, and what has changed.', content: {application/json: {schema: {$ref: '#/components/schemas/Level'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '502': {$ref: '#/components/responses/Directory'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/directory/points:
    get:
      operationId: listPoints
      tags: [directory]
      summary: The service connection points of every domain.
      security: [{token: [read]}]
      x-body-limit: 65536
      responses:
        '200': {description: The points., content: {application/json: {schema: {$ref: '#/components/schemas/Points'}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/directory/points/remove:
    post:
      operationId: removePoint
      tags: [directory]
      summary: Removes a point that the realm does not keep.
      security: [{token: [config]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Which'}}}}
      responses:
        '204': {description: Done.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/directory/renames:
    get:
      operationId: listRenames
      tags: [directory]
      summary: The configured groups and OUs that were renamed or moved.
      security: [{token: [read]}]
      x-body-limit: 65536
      responses:
        '200': {description: The present name for each configured one., content: {application/json: {schema: {$ref: '#/components/schemas/Renames'}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/directory/mirror:
    get:
      operationId: showMirror
      tags: [directory]
      summary: The container that the realm is mirrored in.
      security: [{token: [read]}]
      x-body-limit: 65536
      responses:
        '200': {description: How it compares with the realm., content: {application/json: {schema: {$ref: '#/components/schemas/Mirror'}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/directory/mirror/rebuild:
    post:
      operationId: rebuildMirror
      tags: [directory]
      summary: Takes the container away, for the leader to make it anew.
      security: [{token: [config]}]
      x-body-limit: 65536
      responses:
        '204': {description: Done.}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/mail:
    put:
      operationId: putMail
      tags: [mail]
      summary: Sets how the realm sends mail. Passwords come in clear and are sealed first.
      security: [{token: [config]}]
      x-body-limit: 1048576
      parameters:
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/Force'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewMail'}}}}
      responses:
        '200': {$ref: '#/components/responses/ConfigChanged'}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '428': {$ref: '#/components/responses/BaseMissing'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/mail/test:
    post:
      operationId: testMail
      tags: [mail]
      summary: Queues a test mail. Whether it went out shows in the queue.
      security: [{token: [config]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TestMail'}}}}
      responses:
        '202': {description: The mail., content: {application/json: {schema: {$ref: '#/components/schemas/QueuedMail'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/mail/queue:
    get:
      operationId: mailQueue
      tags: [mail]
      summary: The outbox, oldest first, without addresses and texts.
      security: [{token: [read]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
      responses:
        '200': {description: The mails., content: {application/json: {schema: {$ref: '#/components/schemas/Outbox'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/mail/queue/{id}/retry:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
    post:
      operationId: retryMail
      tags: [mail]
      summary: Has a mail tried at once that was set aside, or whose next attempt is far off.
      security: [{token: [config]}]
      x-body-limit: 65536
      responses:
        '204': {description: It is tried.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/factors:
    get:
      operationId: getFactors
      tags: [factors]
      summary: The settings for factors and for the sign-in of staff, without their secrets.
      security: [{token: [read]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
      responses:
        '200': {description: The settings., headers: {ETag: {$ref: '#/components/headers/ETag'}}, content: {application/json: {schema: {$ref: '#/components/schemas/Factors'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: putFactors
      tags: [factors]
      summary: Replaces these settings. Secrets come in clear and are sealed first.
      description: 'A secret that is left out stays, as long as its server stays the same.'
      security: [{token: [config]}]
      x-body-limit: 1048576
      parameters:
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/Force'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Factors'}}}}
      responses:
        '200': {$ref: '#/components/responses/ConfigChanged'}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '428': {$ref: '#/components/responses/BaseMissing'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/passwords/controllers:
    get:
      operationId: getControllers
      tags: [passwords]
      summary: Whether each domain controller enforces the password rules.
      security: [{token: [read]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
      responses:
        '200': {description: What the leader found last., content: {application/json: {schema: {$ref: '#/components/schemas/Controllers'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/passwords/explain:
    post:
      operationId: explainPasswordRules
      tags: [passwords]
      summary: Each password rule of a user with its source.
      security: [{token: [profiles]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Asked'}}}}
      responses:
        '200': {description: The rules in force., content: {application/json: {schema: {$ref: '#/components/schemas/ExplainedRules'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/passwords/what-if:
    post:
      operationId: whatIfPasswordRules
      tags: [passwords]
      summary: How many members of a group would get which rules under another configuration. Nothing is changed.
      security: [{token: [config]}]
      x-body-limit: 1048576
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/WhatIf'}}}}
      responses:
        '200': {description: The effects. Changes come first and then the largest., content: {application/json: {schema: {$ref: '#/components/schemas/Effects'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/connected-systems/{name}:
    parameters:
      - {name: name, in: path, required: true, schema: {type: string, pattern: '^[a-z][a-z0-9_]{0,31}$'}}
    put:
      operationId: putConnectedSystem
      tags: [passwords]
      summary: Adds a connected system, or replaces the one with this name. The token comes in clear and is encrypted first.
      description: '`GET /api/v1/config` lists the systems in `general.passwords.connected_systems`.'
      security: [{token: [config]}]
      x-body-limit: 1048576
      parameters:
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/Force'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewConnectedSystem'}}}}
      responses:
        '200': {$ref: '#/components/responses/ConfigChanged'}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '428': {$ref: '#/components/responses/BaseMissing'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: removeConnectedSystem
      tags: [passwords]
      summary: Removes a connected system, also from the policies that use it.
      security: [{token: [config]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/IfMatch'}
      responses:
        '200': {$ref: '#/components/responses/ConfigChanged'}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '428': {$ref: '#/components/responses/BaseMissing'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/connected-systems/{name}/check:
    parameters:
      - {name: name, in: path, required: true, schema: {type: string, pattern: '^[a-z][a-z0-9_]{0,31}$'}}
    post:
      operationId: checkConnectedSystem
      tags: [passwords]
      summary: Checks a connected system, and which account a user has there. Nothing is changed.
      security: [{token: [config]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/SystemCheckRequest'}}}}
      responses:
        '200': {description: The result of the check., content: {application/json: {schema: {$ref: '#/components/schemas/SystemCheck'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/webhooks:
    get:
      operationId: listWebhooks
      tags: [webhooks]
      summary: The webhooks, what waits for each, and what went wrong last.
      security: [{token: [read]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
      responses:
        '200': {description: The webhooks., headers: {ETag: {$ref: '#/components/headers/ETag'}}, content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/WebhookStanding'}}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/webhooks/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
    put:
      operationId: putWebhook
      tags: [webhooks]
      summary: Adds a webhook, or replaces the one with this id. The secret comes in clear and is sealed first.
      description: 'A new webhook gets the audit records from this change on.'
      security: [{token: [config]}]
      x-body-limit: 1048576
      parameters:
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/NewWebhook'}}}}
      responses:
        '200': {$ref: '#/components/responses/ConfigChanged'}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '428': {$ref: '#/components/responses/BaseMissing'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
    delete:
      operationId: removeWebhook
      tags: [webhooks]
      summary: Removes a webhook. What waits for it is not told.
      security: [{token: [config]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/IfMatch'}
      responses:
        '200': {$ref: '#/components/responses/ConfigChanged'}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '428': {$ref: '#/components/responses/BaseMissing'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/history:
    get:
      operationId: showHistory
      tags: [history]
      summary: What this node's embedded store and the realm's database hold.
      security: [{token: [read]}]
      x-body-limit: 65536
      responses:
        '200': {description: The stores., content: {application/json: {schema: {$ref: '#/components/schemas/HistoryStatus'}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/HistoryUnavailable'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/history/expire:
    post:
      operationId: expireHistory
      tags: [history]
      summary: Applies a shortened retention at once, instead of after seven days.
      security: [{token: [config]}]
      x-body-limit: 65536
      responses:
        '200': {description: Each store now deletes the older entries., content: {application/json: {schema: {$ref: '#/components/schemas/HistoryStatus'}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/HistoryUnavailable'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/history/verify:
    post:
      operationId: verifyHistory
      tags: [history]
      summary: Checks every entry of this node's embedded store and of the realm's database.
      security: [{token: [read]}]
      x-body-limit: 65536
      responses:
        '200': {description: What the check found., content: {application/json: {schema: {$ref: '#/components/schemas/HistoryVerified'}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/HistoryUnavailable'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/history/erase:
    post:
      operationId: eraseFromHistory
      tags: [history]
      summary: Makes every store destroy a user's name and the notes of their earlier entries. A deleted account loses everything.
      security: [{token: [config]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/HistoryErasure'}}}}
      responses:
        '200': {description: The erasure is committed., content: {application/json: {schema: {$ref: '#/components/schemas/HistoryErased'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/DirectoryOrHistory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/person/show:
    post:
      operationId: showPersonalData
      tags: [history]
      summary: Lists everything about a person, without secrets.
      security: [{token: [profiles]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/HistoryErasure'}}}}
      responses:
        '200': {description: The places that hold data., content: {application/json: {schema: {$ref: '#/components/schemas/HistoryErased'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/DirectoryOrHistory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/person/erase:
    post:
      operationId: erasePerson
      tags: [history]
      summary: Erases everything about a person, and lists the places that remain.
      security: [{token: [config]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/HistoryErasure'}}}}
      responses:
        '200': {description: The erasure is committed., content: {application/json: {schema: {$ref: '#/components/schemas/HistoryErased'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/DirectoryOrHistory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/history/move:
    post:
      operationId: moveHistory
      tags: [history]
      summary: Copies the history to a database for some seconds. Repeat it until it is done; the last step changes the configuration.
      security: [{token: [config]}]
      x-body-limit: 1048576
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/HistoryMove'}}}}
      responses:
        '200': {description: The step., content: {application/json: {schema: {$ref: '#/components/schemas/HistoryMoveStep'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/InvalidConfig'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/HistoryUnavailable'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/offline:
    get:
      operationId: showOffline
      tags: [offline]
      summary: Whether offline reset is on, and the keys of the realm for it.
      security: [{token: [read]}]
      x-body-limit: 65536
      responses:
        '200': {description: 'The keys, never their material.', content: {application/json: {schema: {$ref: '#/components/schemas/OfflineStatus'}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/offline/keys:
    post:
      operationId: rotateOfflineKey
      tags: [offline]
      summary: Makes a new key, which each computer takes when it next reaches the domain.
      description: Earlier backups cannot answer those computers. Without a schedule, take a new backup afterwards.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      responses:
        '201': {description: The new key., content: {application/json: {schema: {$ref: '#/components/schemas/OfflineKeyMade'}}}, headers: {Passquorum-Warning: {$ref: '#/components/headers/Warning'}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/offline/keys/{id}:
    parameters:
      - {name: id, in: path, required: true, schema: {type: string, pattern: '^[0-9a-fA-F]{8}$'}, description: The fingerprint of the key.}
    delete:
      operationId: retireOfflineKey
      tags: [offline]
      summary: Deletes an older key. Computers that still use it get no response until they have reached the domain.
      security: [{token: [nodes]}]
      x-body-limit: 65536
      responses:
        '204': {description: Done.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/computers:
    get:
      operationId: listComputers
      tags: [offline]
      summary: The computers that are enrolled for offline reset.
      security: [{token: [profiles]}]
      x-body-limit: 65536
      responses:
        '200': {description: The computers by name., content: {application/json: {schema: {$ref: '#/components/schemas/Computers'}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/computers/revocation:
    post:
      operationId: setComputerRevoked
      tags: [offline]
      summary: Revokes a computer from offline reset, or reinstates it.
      security: [{token: [config]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Revocation'}}}}
      responses:
        '204': {description: Done.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/directory-rights:
    get:
      operationId: directoryRights
      tags: [tasks]
      summary: Who else can take served accounts over in their directories. It reads them now; after 30 seconds it gives this node's last result.
      security: [{token: [read]}]
      x-body-limit: 65536
      responses:
        '200': {description: The holders of such rights., content: {application/json: {schema: {$ref: '#/components/schemas/DirectoryRights'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/tasks:
    get:
      operationId: dailyTasks
      tags: [tasks]
      summary: Which daily task ran when, for how many people, with what result; and the last count of users.
      security: [{token: [read]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
      responses:
        '200': {description: The tasks., content: {application/json: {schema: {$ref: '#/components/schemas/DailyTasks'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/tasks/leavers:
    get:
      operationId: listLeavers
      tags: [tasks]
      summary: The accounts of leavers that are cleared only after a confirmation.
      security: [{token: [profiles]}]
      x-body-limit: 65536
      responses:
        '200': {description: The list., content: {application/json: {schema: {$ref: '#/components/schemas/LeaverList'}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: confirmLeavers
      tags: [tasks]
      summary: Confirms the list with this id, and starts the run that clears its accounts. It is refused if the list has changed.
      security: [{token: [profiles]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/LeaverConfirmation'}}}}
      responses:
        '202': {description: How many accounts were confirmed., content: {application/json: {schema: {type: object, additionalProperties: false, required: [confirmed], properties: {confirmed: {type: integer}}}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/tasks/run:
    post:
      operationId: runDailyTask
      tags: [tasks]
      summary: Has a daily task run at once, for one domain or for all.
      security: [{token: [config]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/AskedTask'}}}}
      responses:
        '202': {description: How many tasks are to run., content: {application/json: {schema: {type: object, additionalProperties: false, required: [asked], properties: {asked: {type: integer}}}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/setup-link:
    post:
      operationId: makeSetupLink
      tags: [config]
      summary: Makes a link to the set-up in the browser. It works once, for a day, and until the configuration changes. A realm with administrators has none.
      security: [{token: [config]}]
      x-body-limit: 65536
      responses:
        '200': {description: The link., content: {application/json: {schema: {type: object, additionalProperties: false, required: [link], properties: {link: {type: string}}}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

  /api/v1/scripts/runs:
    get:
      operationId: scriptRuns
      tags: [self-service]
      summary: How the latest scripts and commands of workflows went on the node that is asked, the latest first.
      description: |
        Each node keeps its own, in memory. `request` is what the error page of the person names. Needs the scope of who may configure,
        since a script can print what the person entered, and a command can write it to standard error.
      security: [{token: [config]}]
      x-body-limit: 65536
      responses:
        '200': {description: The runs., content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/ScriptRun'}}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/reports:
    get:
      operationId: listReports
      tags: [reports]
      summary: The reports, and the actions that some of them can select.
      security: [{token: [reports]}]
      x-body-limit: 65536
      responses:
        '200': {description: The reports and the actions., content: {application/json: {schema: {$ref: '#/components/schemas/ReportList'}}}}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/reports/run:
    post:
      operationId: runReport
      tags: [reports]
      summary: A whole report, as JSON or as a file. The audit records that it was read.
      description: A report with more than 200,000 rows is refused. While the directory is being read, the answer is 503.
      security: [{token: [reports]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ReportRequest'}}}}
      responses:
        '200':
          description: The report.
          headers:
            Passquorum-History-Begins: {description: 'With a file, the time of the first record, if the period begins earlier.', required: false, schema: {type: string}}
            Passquorum-Names-Outdated: {description: 'With a file, if the directory could not be read and users may be missing or outdated.', required: false, schema: {type: string, enum: ['yes']}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/ReportTable'}}
            text/csv: {schema: {type: string}}
            application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/reports/run#file:
    post:
      operationId: downloadReport
      tags: [reports]
      summary: A whole report, as a file. The audit records that it was read.
      description: This is runReport with `file`, for generated clients that read only one media type for each status. Clients do not send `#file`.
      security: [{token: [reports]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ReportRequest'}}}}
      responses:
        '200':
          description: The report.
          headers:
            Passquorum-History-Begins: {description: 'The time of the first record, if the period begins earlier.', required: false, schema: {type: string}}
            Passquorum-Names-Outdated: {description: 'If the directory could not be read and users may be missing or outdated.', required: false, schema: {type: string, enum: ['yes']}}
          content:
            text/csv: {schema: {type: string}}
            application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/reports/remind:
    post:
      operationId: remindUsers
      tags: [reports]
      summary: Invites or reminds the users of a report now.
      description: >-
        For the reports must-register and expiring-passwords, with their filters and without `file`. It needs a mail server.
        While an earlier run has not ended, the answer is 503. Each accepted request sends the emails again.
      security: [{token: [config]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ReportRequest'}}}}
      responses:
        '202': {description: A run has started in each domain. GET /api/v1/tasks shows the result.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/users/explain:
    post:
      operationId: explainUser
      tags: [profiles]
      summary: Whether a user can reset their password, which policy serves them, and why.
      security: [{token: [profiles]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Asked'}}}}
      responses:
        '200': {description: What each policy decides., content: {application/json: {schema: {$ref: '#/components/schemas/Explained'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/users/forget-claim:
    post:
      operationId: forgetClaim
      tags: [profiles]
      summary: Stop counting a user as staff whose role an identity provider no longer claims.
      security: [{token: [config]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Asked'}}}}
      responses:
        '204': {description: The claim is forgotten.}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/users/unlock:
    post:
      operationId: unlockAccount
      tags: [profiles]
      summary: Unlocks an account that the domain has locked, without an operator, and notifies the user.
      description: |
        It ends no self-service lock or suspension. It is refused with 403 for a privileged account, while an objection is open, unless the
        user's policy lets operators unlock, and after three for the user within 24 hours. Below feature level 12 it is refused with 409.
      security: [{token: [unlock]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/UnlockRequest'}}}}
      responses:
        '200': {description: The directory shows the account as unlocked., content: {application/json: {schema: {$ref: '#/components/schemas/UnlockedAccount'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/users/count:
    get:
      operationId: countUsers
      tags: [profiles]
      summary: How many users each policy serves, and how many of them have registered.
      security: [{token: [profiles]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/Prefer'}
        - {name: names, in: query, description: Also name who still has to register or to update., schema: {type: boolean, default: false}}
      responses:
        '200': {description: 'One line for each step, as `x-line` says; see the schema.', content: {application/x-ndjson: {schema: {type: string}, x-line: {$ref: '#/components/schemas/CountLine'}}, application/json: {schema: {$ref: '#/components/schemas/UserCount'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/PartlyFailed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/methods/list:
    post:
      operationId: listMethods
      tags: [profiles]
      summary: The credentials of a user.
      security: [{token: [profiles]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Asked'}}}}
      responses:
        '200': {description: The credentials without their secrets., content: {application/json: {schema: {$ref: '#/components/schemas/UserMethods'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/methods/remove:
    post:
      operationId: removeMethods
      tags: [profiles]
      summary: Removes one credential of a user or all of them. This works for staff too.
      security: [{token: [profiles]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/MethodRemoval'}}}}
      responses:
        '200': {description: The credentials that were removed., content: {application/json: {schema: {$ref: '#/components/schemas/UserMethods'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/first-password:
    post:
      operationId: sendFirstPasswordLink
      tags: [profiles]
      summary: Sends a new employee a link with which they choose their first password. It replaces an earlier link or passcode.
      security: [{token: [first-password]}]
      x-body-limit: 65536
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/LinkRequest'}}}}
      responses:
        '200': {description: The link is on its way. No answer has it., content: {application/json: {schema: {$ref: '#/components/schemas/SentLink'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/contacts/import:
    post:
      operationId: importContacts
      tags: [profiles]
      summary: Records the private address or number that personnel has for each user. A user without a row keeps theirs.
      description: |
        A new or changed contact serves seven days after its notice is queued. Unchanged rows write nothing. A failure may leave a part
        recorded, and the same request then records the rest. Below feature level 12 it is refused with 409.
      security: [{token: [contacts]}]
      x-body-limit: 33554432
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ContactImport'}}}}
      responses:
        '200': {description: 'What changed, or would change. Rows with a problem do not stop the others.', content: {application/json: {schema: {$ref: '#/components/schemas/ContactImportReport'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/methods/passcode:
    post:
      operationId: assignPasscode
      tags: [profiles]
      summary: Gives a user a passcode. This works for staff too, and gets past their second factor.
      security: [{token: [config]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/PasscodeRequest'}}}}
      responses:
        '200': {description: The passcode. No other answer has it., content: {application/json: {schema: {$ref: '#/components/schemas/UserPasscode'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/methods/clear:
    post:
      operationId: clearObjection
      tags: [profiles]
      summary: Clears a user's open objection, which ends its lock and all suspensions, also that of a recorded contact. This works for staff too.
      security: [{token: [config]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Asked'}}}}
      responses:
        '200': {description: The credentials without their secrets., content: {application/json: {schema: {$ref: '#/components/schemas/UserMethods'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/methods/withdraw-passcode:
    post:
      operationId: withdrawPasscode
      tags: [profiles]
      summary: Withdraws a user's unused passcode. This works for staff too.
      security: [{token: [profiles]}]
      x-body-limit: 65536
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/WithdrawPasscodeRequest'}}}}
      responses:
        '200': {description: The credentials without their secrets., content: {application/json: {schema: {$ref: '#/components/schemas/UserMethods'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/methods/report:
    get:
      operationId: reportMethods
      tags: [profiles]
      summary: Names the users who have security questions and nothing else.
      parameters:
        - {$ref: '#/components/parameters/Prefer'}
        - {name: users, in: query, description: '`no-recovery-codes` names instead those whose codes were voided or are used up, with `email` and `other_methods`.', schema: {enum: [questions-only, no-recovery-codes], default: questions-only}}
      security: [{token: [profiles]}]
      x-body-limit: 65536
      responses:
        '200': {description: 'One line for each step, as `x-line` says; see the schema.', content: {application/x-ndjson: {schema: {type: string}, x-line: {$ref: '#/components/schemas/QuestionsOnlyLine'}}, application/json: {schema: {$ref: '#/components/schemas/MethodsReport'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/PartlyFailed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/profiles/migrate:
    post:
      operationId: migrateProfiles
      tags: [profiles]
      summary: Moves profiles to the present attribute, under the present key.
      description: A backup without that key cannot decrypt them. If the status has the finding `backup-lacks-key`, take a new backup first.
      security: [{token: [profiles]}]
      x-body-limit: 65536
      parameters:
        - {$ref: '#/components/parameters/Prefer'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Migration'}}}}
      responses:
        '200': {description: 'One line for each step, as `x-line` says; see the schema.', content: {application/x-ndjson: {schema: {type: string}, x-line: {$ref: '#/components/schemas/ProgressLine'}}, application/json: {schema: {$ref: '#/components/schemas/TaskProgress'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/PartlyFailed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/profiles/unregister:
    post:
      operationId: unregisterProfiles
      tags: [profiles]
      summary: Removes profiles and methods, and ends passcodes and links for a first password.
      security: [{token: [profiles]}]
      x-body-limit: 1048576
      parameters:
        - {$ref: '#/components/parameters/Prefer'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Unregistration'}}}}
      responses:
        '200': {description: 'One line for each step, as `x-line` says; see the schema.', content: {application/x-ndjson: {schema: {type: string}, x-line: {$ref: '#/components/schemas/ProgressLine'}}, application/json: {schema: {$ref: '#/components/schemas/TaskProgress'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/PartlyFailed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}
  /api/v1/profiles/import:
    post:
      operationId: importProfiles
      tags: [profiles]
      summary: Makes profiles from answers that an administrator brings.
      security: [{token: [profiles]}]
      x-body-limit: 1048576
      parameters:
        - {$ref: '#/components/parameters/Prefer'}
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Import'}}}}
      responses:
        '200': {description: 'One line for each step, as `x-line` says; see the schema.', content: {application/x-ndjson: {schema: {type: string}, x-line: {$ref: '#/components/schemas/ProgressLine'}}, application/json: {schema: {$ref: '#/components/schemas/TaskProgress'}}}}
        '400': {$ref: '#/components/responses/BadInput'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/PartlyFailed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '500': {$ref: '#/components/responses/Internal'}
        '502': {$ref: '#/components/responses/Directory'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/UnknownOutcome'}

webhooks:
  audit:
    post:
      operationId: auditTold
      tags: [webhooks]
      summary: What the realm sends to a webhook.
      description: |
        Signed by [Standard Webhooks](https://www.standardwebhooks.com): `webhook-signature` is `v1,` and the base64 of
        HMAC-SHA-256 under the secret's bytes over `webhook-id`, `webhook-timestamp` and the body, with dots between. A message that was not
        taken comes again with the same `webhook-id`. Records come in order and at least once; one that comes again may be in a message with
        another id, and is known by its `hash`.
      security: []
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/WebhookMessage'}}}}
      responses:
        '200': {description: 'Accepted, like any other status from 200 to 299. After any other answer the message is sent again.'}

components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: 'An API token, `pqa1.ID.SECRET`, with the scope that is named: read, labels, config, nodes, backup, profiles, workflows or helpdesk.'}

  headers:
    ETag: {description: The revision in double quotes., required: true, schema: {type: string, pattern: '^"[0-9]+"$'}}
    Warning: {description: An effect that the caller may not intend. There is one header for each., required: false, schema: {type: string}}
    RetryAfter: {description: Seconds to wait., required: true, schema: {type: string, pattern: '^[0-9]+$'}}

  parameters:
    Consistency: {name: consistency, in: query, description: '`linearizable` sees every write that was acknowledged before, and costs a round to a quorum; `local` is what the node has. After 5 seconds without a quorum, a token gets only the state of the cluster.', schema: {enum: [linearizable, local], default: linearizable}}
    IfMatch: {name: If-Match, in: header, required: true, description: 'The revision that the change is based on, as an ETag gave it.', schema: {type: string, pattern: '^"[0-9]+"$'}}
    IfMatchLabel: {name: If-Match, in: header, description: Only if the label has this revision., schema: {type: string, pattern: '^"[0-9]+"$'}}
    IfNoneMatch: {name: If-None-Match, in: header, description: 'With the value *, only if there is no such label.', schema: {type: string}}
    IdempotencyKey: {name: Idempotency-Key, in: header, description: 'The same key from the same token, for the same method and label, is carried out once and answered alike.', schema: {type: string, minLength: 1, maxLength: 200, pattern: '^[!-~]+$'}}
    Prefer: {name: Prefer, in: header, description: '`single-object` gives one JSON object at the end instead of lines, with the lists of all lines joined. Any failure is then a problem, whose `result` says what was done. After 50 seconds the task stops with 504.', schema: {type: string}}
    TaskOnce: {name: Idempotency-Key, in: header, description: 'The same key from the same token, for the same operator, person and task, is carried out once within a day. What is done already, or may be, is refused with 409, but for unlock-profile, which lifts the lock that there is.', schema: {type: string, minLength: 1, maxLength: 200, pattern: '^[!-~]+$'}}
    Force: {name: force, in: query, description: 'Save without a test. Otherwise a change is refused with 422 if it replaces a server, account or group that works by one that fails.', schema: {type: boolean, default: false}}
    Abandon: {name: passquorum-abandon-former-profiles, in: header, description: Profiles that are still in a former attribute are given up., schema: {type: string, enum: ['yes']}}

  responses:
    LabelWritten: {description: Done. The revision is the one of this write., headers: {ETag: {$ref: '#/components/headers/ETag'}}, content: {application/json: {schema: {$ref: '#/components/schemas/LabelRevision'}}}}
    ConfigChanged: {description: The new revision is in force., headers: {ETag: {$ref: '#/components/headers/ETag'}}, content: {application/json: {schema: {$ref: '#/components/schemas/ConfigRevision'}}}}
    BadInput: {description: 'A part of the request cannot be understood; `problems` names it.', content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [400]}, code: {type: string, x-extensible-enum: [PQ-BAD-INPUT]}}}]}}}}
    Unauthenticated: {description: No token that is valid., headers: {WWW-Authenticate: {required: true, schema: {type: string, pattern: '^Bearer '}}}, content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [401]}, code: {type: string, x-extensible-enum: [PQ-UNAUTHENTICATED]}}}]}}}}
    Forbidden: {description: 'The token lacks the scope (for a join: it is unknown, expired or used), or a node of this role may not do that.', content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [403]}, code: {type: string, x-extensible-enum: [PQ-FORBIDDEN, PQ-NOT-THIS-NODE, PQ-TOKEN-INVALID]}}}]}}}}
    NotFound: {description: There is nothing with this name., content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [404]}, code: {type: string, x-extensible-enum: [PQ-NOT-FOUND]}}}]}}}}
    Conflict: {description: 'The current state of the realm does not allow this.', content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [409]}, code: {type: string, x-extensible-enum: [PQ-QUORUM-AT-RISK, PQ-MEMBERSHIP, PQ-KEYS-CHANGED, PQ-KEY-IN-USE, PQ-TOO-MANY-KEYS, PQ-OFFLINE-KEYS, PQ-UPGRADE-NOT-READY, PQ-UPGRADE-UNFINISHED, PQ-PROGRAM-TOO-OLD, PQ-TICKET-USED]}}}]}}}}
    PreconditionFailed: {description: 'Another revision is in force, `current`; or what is named is not in the state that the request asks for.', content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [412]}, code: {type: string, x-extensible-enum: [PQ-STALE-REVISION, PQ-CONDITION-FAILED]}}}]}}}}
    TooLarge: {description: 'The request is larger than the route accepts, or than the realm can store.', content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [413]}, code: {type: string, x-extensible-enum: [PQ-TOO-LARGE]}}}]}}}}
    InvalidConfig: {description: The configuration would not be valid; `problems` names each field., content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [422]}, code: {type: string, x-extensible-enum: [PQ-INVALID-CONFIG]}}}]}}}}
    BaseMissing: {description: The request has no If-Match., content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [428]}, code: {type: string, x-extensible-enum: [PQ-BAD-INPUT]}}}]}}}}
    TooMany: {description: The address has too many requests under way or sent too many wrong tokens., headers: {Retry-After: {$ref: '#/components/headers/RetryAfter'}}, content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [429]}, code: {type: string, x-extensible-enum: [PQ-TOO-MANY-REQUESTS]}}}]}}}}
    Internal: {description: Something failed that should not., content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [500]}, code: {type: string, x-extensible-enum: [PQ-INTERNAL]}}}]}}}}
    Directory: {description: No domain controller could be reached or it refused., content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [502]}, code: {type: string, x-extensible-enum: [PQ-DIRECTORY-UNREACHABLE, PQ-DIRECTORY-REFUSED]}}}]}}}}
    HistoryUnavailable: {description: The history store cannot be used., content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [502]}, code: {type: string, x-extensible-enum: [PQ-HISTORY-UNAVAILABLE]}}}]}}}}
    DirectoryOrHistory: {description: The directory or the history store cannot be used., content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [502]}, code: {type: string, x-extensible-enum: [PQ-DIRECTORY-UNREACHABLE, PQ-DIRECTORY-REFUSED, PQ-HISTORY-UNAVAILABLE]}}}]}}}}
    Unavailable: {description: 'Nothing was done: no quorum, too much to do, a clock that is wrong, a full outbox, or a load balancer without a node.', headers: {Retry-After: {$ref: '#/components/headers/RetryAfter'}}, content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [503]}, code: {type: string, x-extensible-enum: [PQ-NO-QUORUM, PQ-BUSY, PQ-CLOCK-SKEW, PQ-OUTBOX-FULL, PQ-NO-NODE]}}}]}}}}
    UnknownOutcome: {description: It may or may not have taken effect., content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [504]}, code: {type: string, x-extensible-enum: [PQ-UNKNOWN-OUTCOME]}}}]}}}}
    BadStep: {description: 'The request cannot be understood; or the directory found the present password wrong after all.', content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [400]}, code: {type: string, x-extensible-enum: [PQ-BAD-INPUT, PQ-WRONG-CREDENTIALS]}}}]}}}}
    StepConflict: {description: 'The step was already done, or the directory attribute contains data of another program.', content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [409]}, code: {type: string, x-extensible-enum: [PQ-TICKET-USED, PQ-FOREIGN-VALUE, PQ-PROFILE-REWRITTEN]}}}]}}}}
    RunOver: {description: 'The run or the session has ended, or belongs to another token: start again.', content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [410]}, code: {type: string, x-extensible-enum: [PQ-SESSION-EXPIRED]}}}]}}}}
    Locked: {description: 'Too many attempts at this person, or too many attempts, tasks or requests of this address.', headers: {Retry-After: {$ref: '#/components/headers/RetryAfter'}}, content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [429]}, code: {type: string, x-extensible-enum: [PQ-LOCKED, PQ-TOO-MANY-REQUESTS]}}}]}}}}
    StepFailed: {description: 'Something failed that should not, such as a script of the workflow.', content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [500]}, code: {type: string, x-extensible-enum: [PQ-INTERNAL, PQ-SCRIPT-FAILED, PQ-COMMAND-NOT-ALLOWED]}}}]}}}}
    StepRefused: {description: 'No domain controller could be reached or it refused, or a command of the workflow or an outside service failed.', content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [502]}, code: {type: string, x-extensible-enum: [PQ-DIRECTORY-UNREACHABLE, PQ-DIRECTORY-REFUSED, PQ-COMMAND-FAILED, PQ-SERVICE-FAILED]}}}]}}}}
    StepUnavailable: {description: 'Nothing was done: no quorum, too much to do, a clock that is wrong, a full outbox, no list of breached passwords, or a load balancer without a node.', headers: {Retry-After: {$ref: '#/components/headers/RetryAfter'}}, content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [503]}, code: {type: string, x-extensible-enum: [PQ-NO-QUORUM, PQ-BUSY, PQ-CLOCK-SKEW, PQ-OUTBOX-FULL, PQ-NO-BREACH-LIST, PQ-NO-NODE]}}}]}}}}
    HelpRefused: {description: 'The request cannot be understood; or the name, the password or what the caller said is not right; or the person is not registered.', content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [400]}, code: {type: string, x-extensible-enum: [PQ-BAD-INPUT, PQ-WRONG-CREDENTIALS, PQ-NO-PROFILE]}}}]}}}}
    PartlyFailed: {description: 'Only with `Prefer`. A user, domain or check failed. `code` is that of the first, and `result` has all.', content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [422]}}}]}}}}
    PasswordRefused: {description: The new password does not meet the rules of the policy or the domain., content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {status: {enum: [422]}, code: {type: string, x-extensible-enum: [PQ-PASSWORD-POLICY]}}}]}}}}

  schemas:
    Time: {type: integer, description: 'Milliseconds since 1970 in UTC.', minimum: 0}
    TimeOrNone: {type: [integer, 'null'], minimum: 0}
    Span: {type: integer, description: 'Milliseconds. A request may give a text with a unit instead, such as `15m`.', minimum: 0}
    Count: {type: integer, minimum: 0}
    CountOrNone: {type: [integer, 'null'], minimum: 0}
    TextOrNone: {type: [string, 'null']}
    Id: {type: string, format: uuid, pattern: '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$'}
    NodeId: {type: integer, maximum: 18446744073709551615, minimum: 0}
    NodeIdOrNone: {type: [integer, 'null'], minimum: 0}
    Name: {type: string, description: 'A distinguished name.'}
    Names: {type: array, items: {$ref: '#/components/schemas/Name'}}
    Sealed: {type: string, contentEncoding: base64, description: 'Sealed under the realm''s key.'}
    Hash: {type: array, items: {type: integer, maximum: 255, minimum: 0}, maxItems: 32, minItems: 32}
    Role: {type: string, x-extensible-enum: [voter, site-learner, dmz-learner]}
    Scope: {type: string, description: 'What a token may be used for.', x-extensible-enum: [read, labels, config, nodes, backup, profiles, workflows, helpdesk, first-password, reports, contacts, unlock]}
    Fence:
      type: object
      additionalProperties: false
      required: [index, term]
      properties:
        index: {type: integer, minimum: 0}
        term: {type: integer, minimum: 0}
    Problem:
      type: object
      additionalProperties: false
      required: [code, detail, remedy, status, title, type]
      properties:
        code: {type: string, pattern: '^PQ-[A-Z-]+$'}
        conflict: {type: string, description: 'Why a helpdesk action or a link got PQ-TICKET-USED. `remedy` says what to do.', x-extensible-enum: [repeated, unfinished, busy, key-used]}
        current: {type: integer, description: 'The revision that is in force.', minimum: 0}
        detail: {type: string, minLength: 1}
        problems: {type: array, items: {$ref: '#/components/schemas/FieldProblem'}, minItems: 1}
        remedy: {type: string, minLength: 1}
        result: {type: object, description: 'With `Prefer`, what a long task has done. It has the fields of a successful answer.'}
        run: {$ref: '#/components/schemas/Run'}
        status: {type: integer, maximum: 599, minimum: 400}
        title: {type: string, minLength: 1}
        type: {type: string, pattern: '^urn:passquorum:problem:PQ-[A-Z-]+$'}
    FieldProblem:
      type: object
      additionalProperties: false
      required: [field, message]
      properties:
        field: {type: string}
        message: {type: string}
    Readiness:
      type: object
      additionalProperties: false
      required: [ready, reasons]
      properties:
        ready: {type: boolean}
        reasons: {type: array, items: {type: string}}
    ClusterView:
      type: object
      required: [checked, clock_ahead_ms, clock_fit, leader, level, log, members, node, quorum, revision, takes_part, term]
      properties:
        checked: {type: [integer, 'null'], minimum: 0}
        clock_ahead_ms: {type: [integer, 'null']}
        clock_fit: {type: boolean}
        leader: {$ref: '#/components/schemas/NodeIdOrNone'}
        level: {type: integer, minimum: 1}
        log: {$ref: '#/components/schemas/LogPositions'}
        members: {type: array, items: {$ref: '#/components/schemas/Member'}}
        node: {$ref: '#/components/schemas/NodeId'}
        quorum: {type: boolean}
        revision: {type: integer, minimum: 0}
        state_bytes: {type: integer, description: 'The encoded size of this node''s state.', minimum: 0}
        takes_part: {type: boolean}
        term: {type: integer, minimum: 0}
        zone_loss: {$ref: '#/components/schemas/ZoneLoss'}
    ClusterStatus: {allOf: [{$ref: '#/components/schemas/ClusterView'}], unevaluatedProperties: false}
    RealmFinding:
      type: object
      additionalProperties: false
      required: [remedy, severity, what]
      properties:
        code: {type: string, description: 'The kind of problem. Later releases add codes.', pattern: '^[a-z-]+$'}
        diagnostic: {type: string, description: 'The words of the server that failed.'}
        impact: {type: string, description: 'What users notice.'}
        node: {$ref: '#/components/schemas/NodeIdOrNone', description: 'The affected node, or null for the realm.'}
        remedy: {type: string}
        severity: {type: string, x-extensible-enum: [bad, warning, note]}
        subject: {type: string, description: 'Distinguishes findings with the same code and node.'}
        what: {type: string}
    RealmNotice: {$ref: '#/components/schemas/RealmFinding', description: 'A finding with the severity note. Only `missing-scope` and `missing-group` can be worse.'}
    NodeStatus:
      type: object
      additionalProperties: false
      required: [certificates, checked, clock_ahead_ms, clock_fit, leader, level, log, members, mirror, node, points, quorum, revision, site_certificate, takes_part, term]
      properties:
        authority: {$ref: '#/components/schemas/Fingerprint'}
        authority_begins: {$ref: '#/components/schemas/Time', description: 'The same of the certificate of the realm''s authority.'}
        breached_passwords: {type: object, additionalProperties: false, description: 'How many the node knows, or why it knows none; missing when a policy refuses them.', maxProperties: 1, minProperties: 1, properties: {known: {type: integer, minimum: 0}, missing: {type: string}, not-needed: {type: string}}}
        certificates: {type: object, additionalProperties: {$ref: '#/components/schemas/Time'}, propertyNames: {pattern: '^[0-9]+$'}}
        checked: {type: [integer, 'null'], minimum: 0}
        clock_ahead_ms: {type: [integer, 'null']}
        clock_fit: {type: boolean}
        controllers: {type: array, items: {$ref: '#/components/schemas/DomainControllers'}}
        evidence: {type: string, description: 'What the verdict rests on: the age of the rehearsals, or what fails.'}
        factors: {type: array, items: {$ref: '#/components/schemas/RealmFinding'}, description: 'RADIUS servers and identity providers that prove less than they should.'}
        findings: {type: array, items: {$ref: '#/components/schemas/RealmFinding'}, description: 'The findings of the whole realm, the worst first.'}
        idle_policies: {type: array, items: {type: string}, description: 'The names of the policies that served no users at the last count.'}
        leader: {$ref: '#/components/schemas/NodeIdOrNone'}
        lenders: {type: array, items: {$ref: '#/components/schemas/NodeId'}}
        level: {type: integer, minimum: 1}
        log: {$ref: '#/components/schemas/LogPositions'}
        members: {type: array, items: {$ref: '#/components/schemas/Member'}}
        mirror: {$ref: '#/components/schemas/MirrorState'}
        node: {$ref: '#/components/schemas/NodeId'}
        points: {$ref: '#/components/schemas/MirrorState'}
        quorum: {type: boolean}
        revision: {type: integer, minimum: 0}
        site_certificate: {$ref: '#/components/schemas/TimeOrNone'}
        site_certificate_begins: {$ref: '#/components/schemas/Time', description: 'Later than now where the clock was ahead by which it was made.'}
        site_certificate_unused: {type: boolean, description: 'The files of `site.certificate` hold another certificate, which is not valid now.'}
        state_bytes: {type: integer, description: 'The encoded size of this node''s state.', minimum: 0}
        takes_part: {type: boolean}
        term: {type: integer, minimum: 0}
        verdict: {type: string, description: 'Whether users can reset, in one line.'}
        zone_loss: {$ref: '#/components/schemas/ZoneLoss'}
    LogPositions:
      type: object
      additionalProperties: false
      required: [durable, last, purged, snapshot]
      properties:
        durable: {type: integer, minimum: 0}
        last: {type: integer, minimum: 0}
        purged: {type: integer, minimum: 0}
        snapshot: {type: integer, minimum: 0}
    Member:
      type: object
      additionalProperties: false
      required: [answers, applied, cluster_address, id, joined_as, lag, leader, name, role, site_url]
      properties:
        answers: {type: [boolean, 'null']}
        applied: {$ref: '#/components/schemas/CountOrNone'}
        cluster_address: {type: string}
        engine: {type: [string, 'null'], description: 'What holds its log. Null until it has told this node.', x-extensible-enum: [journal, sled, null]}
        id: {$ref: '#/components/schemas/NodeId'}
        joined_as: {$ref: '#/components/schemas/Role', description: 'What it is to be: a voter is a learner until it keeps up.'}
        lag: {$ref: '#/components/schemas/CountOrNone'}
        leader: {type: boolean}
        name: {type: string}
        role: {type: string, x-extensible-enum: [voter, learner]}
        site_url: {type: string}
        stalled: {type: boolean, description: 'Present while it lacks an entry that the leader has had for some seconds, or its disk could store none.'}
        standby: {type: boolean, description: 'Present only on the standby.'}
        tie_breaker: {type: boolean}
        zone: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Zone'}]}
    MirrorState:
      type: object
      additionalProperties: false
      required: [state]
      properties:
        error: {type: string}
        fence: {$ref: '#/components/schemas/Fence'}
        found: {$ref: '#/components/schemas/Fence'}
        state: {type: string, x-extensible-enum: [waiting, 'off', current, stepped-back, failing]}
    AuditPage:
      type: object
      additionalProperties: false
      required: [last, records]
      properties:
        last: {type: integer, description: 'The number of the last record, to know whether there are more.', minimum: 0}
        records: {type: array, items: {oneOf: [{$ref: '#/components/schemas/AuditRecord'}, {$ref: '#/components/schemas/FlatRecord'}]}, maxItems: 1000}
    FlatRecord:
      type: object
      additionalProperties: false
      required: [actor, event, outcome, seq, text, time]
      description: 'An audit record without nesting. Only webhooks get `person`, `operator` and `note`, by choice.'
      properties:
        actor: {type: string, x-extensible-enum: [realm, local-operator, api-token, join-token, anonymous, user, helpdesk, administrator]}
        actor_id: {type: string}
        event: {type: string, examples: ['password.reset']}
        hash: {type: string, pattern: '^[0-9a-f]{64}$'}
        node: {$ref: '#/components/schemas/NodeId'}
        note: {type: string}
        operator: {type: string}
        outcome: {type: string, x-extensible-enum: [begun, success, failure, unknown]}
        person: {type: string}
        previous: {type: string, pattern: '^[0-9a-f]{64}$'}
        seq: {type: integer, minimum: 0}
        subject: {type: string, pattern: '^[0-9a-f]{64}$'}
        text: {type: string}
        time: {type: string, format: date-time}
        truncated: {type: boolean}
    AuditRecord:
      type: object
      additionalProperties: false
      required: [actor, at, detail, event, hash, previous, seq, subject]
      properties:
        actor: {$ref: '#/components/schemas/Actor'}
        at: {$ref: '#/components/schemas/Time'}
        detail: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Sealed'}]}
        event: {$ref: '#/components/schemas/AuditEvent'}
        hash: {$ref: '#/components/schemas/Hash'}
        previous: {$ref: '#/components/schemas/Hash'}
        seq: {type: integer, minimum: 1}
        subject: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Hash'}]}
    Actor: {oneOf: [{type: string, x-extensible-enum: [Realm, Anonymous]}, {type: object, additionalProperties: false, maxProperties: 1, minProperties: 1, properties: {Administrator: {$ref: '#/components/schemas/Hash'}, ApiToken: {$ref: '#/components/schemas/Id'}, Helpdesk: {$ref: '#/components/schemas/Hash'}, JoinToken: {$ref: '#/components/schemas/Id'}, LocalOperator: {$ref: '#/components/schemas/NodeId'}, User: {$ref: '#/components/schemas/Hash'}}}]}
    AuditEvent: {oneOf: [{type: string, x-extensible-enum: [RealmCreated, AttemptSucceeded, AttemptFailed, LockLifted, BackupBegun, ConfigExported, PointRemoved, MirrorRebuilt, PasscodeSpent, ProfileRewritten, MailCodeSpent, NotificationsChosen, PeopleSearched, ComputerRevoked, ComputerReinstated, ChallengeAnswered, ChallengeRefused, ReportRead, PersonErased, HistoryMoved, SetupLinkMade, PasscodeWithdrawn, EarlierPasswordTyped, FirstPasswordLinkUsed, SelfTestBegun, IdOwnersRecorded, ClaimedStaffForgotten, RollbackVoided, OutsideChangeRepaired, ObjectionCleared, ObjectAdopted, UserRenamed, RetentionHoldEnded, LossesAccepted, UnlockRefused]}, {type: object, maxProperties: 1, minProperties: 1, propertyNames: {type: string, x-extensible-enum: [JoinTokenCreated, NodeAdmitted, NodeRoleChanged, NodeRemoved, ApiTokenCreated, ApiTokenRevoked, ConfigChanged, LabelWritten, LabelRemoved, AttemptCounted, TicketOpened, TicketClosed, SignedIn, SignInRefused, NotServed, ConfigRefused, Refused, LeadershipTransferred, NodeLeaving, ReplacementTokenCreated, NodeMoved, SiteUrlChanged, RealmRestored, RealmRecovered, NodeCertified, KeyRotationBegun, KeyInUse, KeyRetired, LevelRaised, DrillBegun, DrillEnded, ProfilesBegun, ProfilesEnded, ProfileTaken, PasscodeAssigned, ProfilesTaken, MailQueued, MailClosed, CallerVerified, AnswersShown, MailCodeSent, WorkflowRehearsed, AccessRefused, DailyTaskAsked, PeopleReminded, DailyTaskEnded, WorkflowsExported, SessionEnded, JoinTokenRevoked, MailReleased, CredentialAdded, CredentialRemoved, CredentialUsed, ExchangeBegun, ExchangeFailed, CallerVerifiedAnotherWay, PasswordWouldBeRefused, ControllerChanged, OfflineKeyMade, OfflineKeyRetired, WebhookTested, BulkTaskRequested, BulkTaskApproved, BulkTaskStopped, BulkTaskEnded, SelfServiceLocked, PasswordChangeForced, Unregistered, RadiusServerChanged, FirstPasswordLinkSent, SelfTestEnded, NodePlaced, Backup, CaRotation, Objected, Approval, Call, NotesErased, Contact, ResetElsewhere]}}], description: 'What happened: a word, or one field named by the word with what belongs to it.'}
    BackupSchedule:
      type: object
      additionalProperties: false
      required: [every, folder, keep, recipient]
      properties:
        command: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Identifier'}]}
        every: {$ref: '#/components/schemas/Span'}
        folder: {type: string, description: 'An absolute path on each node. If it is empty, each node uses the folder beside its data directory.'}
        history: {type: boolean, description: 'It is on if you leave it out.'}
        keep: {type: integer, maximum: 1000, minimum: 1}
        off_host: {type: boolean, description: 'The files leave the hosts without `command`, so the dashboard does not ask for a copy.'}
        recipient: {type: string, description: 'The public key that `backup keygen` prints.'}
    BackupScheduleChange:
      type: object
      additionalProperties: false
      required: [changed]
      properties:
        changed: {type: boolean}
        warnings: {type: array, items: {type: string}, minItems: 1}
    BackupKeys:
      type: object
      additionalProperties: false
      required: [ca, generation]
      properties:
        ca: {type: string}
        generation: {$ref: '#/components/schemas/Count'}
        offline: {type: [string, 'null']}
    BackupSummary:
      type: object
      additionalProperties: false
      required: [bytes, history, keys, path]
      properties:
        bytes: {$ref: '#/components/schemas/Count'}
        history: {type: boolean}
        keys: {$ref: '#/components/schemas/BackupKeys'}
        path: {type: string}
    CompletedBackup:
      type: object
      additionalProperties: false
      required: [at, file]
      properties:
        at: {$ref: '#/components/schemas/Time'}
        file: {$ref: '#/components/schemas/BackupSummary'}
    BackupFailure:
      type: object
      additionalProperties: false
      required: [at, has_file, message]
      properties:
        at: {$ref: '#/components/schemas/Time'}
        has_file: {type: boolean}
        message: {type: string}
    NodeBackups:
      type: object
      additionalProperties: false
      required: [failure, manual, round, scheduled]
      properties:
        failure: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/BackupFailure'}]}
        manual: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/CompletedBackup'}]}
        round: {type: integer, minimum: 0}
        scheduled: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/CompletedBackup'}]}
    NodeBackupStatus:
      type: object
      additionalProperties: false
      required: [backups, name, node]
      properties:
        backups: {$ref: '#/components/schemas/NodeBackups'}
        name: {type: string}
        node: {$ref: '#/components/schemas/NodeId'}
    BackupStatus:
      type: object
      additionalProperties: false
      required: [keys, nodes, round, schedule]
      properties:
        key_holder: {$ref: '#/components/schemas/NodeId', description: 'The node that has the private key, until an operator confirms a copy on its host.'}
        keys: {$ref: '#/components/schemas/BackupKeys'}
        nodes: {type: array, items: {$ref: '#/components/schemas/NodeBackupStatus'}}
        round: {type: integer, minimum: 0}
        schedule: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/BackupSchedule'}]}
    DrillName: {type: string, pattern: '^[a-z0-9-]{1,40}$'}
    DrillReport: {type: object, description: 'What `realm drill --json` prints, up to 256 KiB.'}
    Drill: {oneOf: [{type: object, additionalProperties: false, required: [drill, event], properties: {drill: {$ref: '#/components/schemas/DrillName'}, event: {type: string, enum: [begun]}}}, {type: object, additionalProperties: false, required: [drill, event, ok], properties: {drill: {$ref: '#/components/schemas/DrillName'}, event: {type: string, enum: [ended]}, ok: {type: boolean}, report: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/DrillReport'}]}, watch: {type: string, description: 'The watch that ends with this report.', format: uuid}}}]}
    Watch:
      type: object
      additionalProperties: false
      required: [entrances, id]
      properties:
        entrances: {type: array, items: {type: object, additionalProperties: false, required: [dmz, pass, url], properties: {dmz: {type: boolean}, pass: {type: string}, url: {type: string}}}}
        id: {$ref: '#/components/schemas/Id'}
    LabelRevision:
      type: object
      additionalProperties: false
      required: [revision]
      properties:
        revision: {type: integer, minimum: 0}
    ConfigRevision:
      type: object
      additionalProperties: false
      required: [revision]
      properties:
        differences: {type: array, items: {$ref: '#/components/schemas/ObjectDifference'}}
        failed_tests: {type: array, items: {type: string}, description: 'New or changed servers that do not work.', minItems: 1}
        notes: {type: array, items: {type: string}, description: 'How values were understood.', minItems: 1}
        revision: {type: integer, minimum: 1}
        warnings: {type: array, items: {type: string}, description: 'What may not be meant, such as a group that the directory does not have.', minItems: 1}
    Comment: {type: [string, 'null'], description: 'Why, in one line, for the history and the audit.', maxLength: 500}
    SafeguardsRequest:
      type: object
      additionalProperties: false
      required: [base]
      properties:
        administrator: {type: [string, 'null'], description: 'An administrator with the full role, whom `staff-second-factor` needs. One without a factor gets a passcode.'}
        base: {type: integer, minimum: 0}
        dry_run: {type: boolean, description: 'Saves nothing, and returns the review in `warnings` and `lost_resets`.'}
        only: {type: [array, 'null'], items: {type: string}, description: 'Their names. By default all that are not optional.'}
    SafeguardList:
      type: object
      additionalProperties: false
      required: [revision, safeguards, warnings]
      properties:
        lost_resets: {type: object, additionalProperties: false, required: [incomplete, inside_only, no_address, protected, too_few_methods], description: 'The users who could no longer reset, by reason.', properties: {incomplete: {type: boolean, description: 'A directory failed or was too slow.'}, inside_only: {type: array, items: {type: string}}, no_address: {type: array, items: {type: string}}, protected: {type: array, items: {type: string}}, too_few_methods: {type: array, items: {type: string}}}}
        passcode: {$ref: '#/components/schemas/UserPasscode'}
        revision: {type: integer, minimum: 0}
        safeguards: {type: array, items: {type: object, additionalProperties: false, required: [effect, name, needs, 'on', optional, planned, title], properties: {title: {type: string}, effect: {type: string, description: 'What it changes for users.'}, name: {type: string}, needs: {type: array, items: {type: string}, description: 'What has to be done first.'}, 'on': {type: boolean}, optional: {type: boolean, description: 'It is turned on only by name.'}, planned: {type: boolean, description: 'Whether the request turns it on. For a GET, whether a POST without options would.'}}}}
        warnings: {type: array, items: {type: string}}
    ChangeRequest:
      type: object
      additionalProperties: false
      required: [base, change]
      properties:
        base: {type: integer, minimum: 0}
        change: {$ref: '#/components/schemas/ConfigChange'}
        comment: {$ref: '#/components/schemas/Comment'}
        dry_run: {type: boolean, description: 'Saves nothing. The response has the present revision and the plan.'}
    ConfigChange:
      type: object
      additionalProperties: false
      maxProperties: 1
      minProperties: 1
      properties:
        PutConnection: {$ref: '#/components/schemas/Connection'}
        PutPolicy: {$ref: '#/components/schemas/Policy'}
        RemoveConnection: {$ref: '#/components/schemas/Id'}
        RemovePolicy: {$ref: '#/components/schemas/Id'}
        Replace: {$ref: '#/components/schemas/RealmConfig'}
        SetAdministrators: {type: array, items: {$ref: '#/components/schemas/AdministratorGroup'}}
        SetGeneral: {$ref: '#/components/schemas/General'}
        SetHelpdesk: {type: array, items: {$ref: '#/components/schemas/RoleScope'}}
    Rollback:
      type: object
      additionalProperties: false
      required: [base, revision]
      properties:
        base: {type: integer, minimum: 0}
        comment: {$ref: '#/components/schemas/Comment'}
        dry_run: {type: boolean, description: 'Saves nothing. The response has the present revision and the plan.'}
        revision: {type: integer, minimum: 0}
    PortableConfig:
      type: object
      additionalProperties: false
      required: [config, passwords]
      properties:
        config: {$ref: '#/components/schemas/RealmConfig'}
        dry_run: {type: boolean, description: 'Saves nothing. The response has the present revision and the plan.'}
        passwords: {type: object, additionalProperties: {type: string}, description: 'The passwords of the service accounts by connection id.', propertyNames: {format: uuid}}
    WorkflowExport:
      type: object
      additionalProperties: false
      required: [policy, workflows]
      properties:
        policy: {$ref: '#/components/schemas/Id'}
        workflows: {type: array, items: {$ref: '#/components/schemas/Id'}, minItems: 1}
    WorkflowImport:
      type: object
      additionalProperties: false
      required: [bundle, policy]
      properties:
        bundle: {type: string, description: 'What an export answered, unchanged.'}
        policy: {$ref: '#/components/schemas/Id'}
        trust: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Fingerprint'}], description: 'The authority of the other realm that may have signed it.'}
    WorkflowPlan:
      type: object
      additionalProperties: false
      required: [base, change, differences, signer, warnings]
      properties:
        base: {type: integer, minimum: 0}
        change: {$ref: '#/components/schemas/ConfigChange'}
        differences: {type: array, items: {$ref: '#/components/schemas/ObjectDifference'}}
        signer: {type: object, additionalProperties: false, required: [fingerprint, name], properties: {fingerprint: {$ref: '#/components/schemas/Fingerprint'}, name: {type: string}}}
        warnings: {type: array, items: {type: string}}
    Fingerprint: {type: string, description: 'SHA-256 of the certificate of a realm''s authority.', pattern: '^[0-9a-f]{64}$'}
    RevisionPage:
      type: object
      additionalProperties: false
      required: [current, revisions]
      properties:
        current: {type: integer, minimum: 0}
        revisions: {type: array, items: {$ref: '#/components/schemas/RevisionEntry'}}
    RevisionEntry:
      type: object
      additionalProperties: false
      required: [at, changes, note, revision, who]
      properties:
        at: {$ref: '#/components/schemas/TimeOrNone'}
        changes: {type: [array, 'null'], items: {$ref: '#/components/schemas/ObjectDifference'}}
        note: {type: [string, 'null']}
        revision: {type: integer, minimum: 0}
        who: {type: [string, 'null']}
    ObjectDifference:
      type: object
      additionalProperties: false
      required: [change, fields, object]
      properties:
        change: {type: string, x-extensible-enum: [added, removed, changed]}
        fields: {type: array, items: {$ref: '#/components/schemas/FieldDifference'}}
        object: {type: string}
    FieldDifference:
      type: object
      additionalProperties: false
      required: [after, before, field]
      properties:
        after: {$ref: '#/components/schemas/TextOrNone'}
        before: {$ref: '#/components/schemas/TextOrNone'}
        field: {type: string}
    RealmConfig:
      type: object
      additionalProperties: false
      required: [administrators, connections, general, helpdesk, policies, revision]
      properties:
        administrators: {type: array, items: {$ref: '#/components/schemas/AdministratorGroup'}}
        connections: {type: array, items: {$ref: '#/components/schemas/Connection'}}
        general: {$ref: '#/components/schemas/General'}
        helpdesk: {type: array, items: {$ref: '#/components/schemas/RoleScope'}}
        policies: {type: array, items: {$ref: '#/components/schemas/Policy'}}
        revision: {type: integer, minimum: 0}
    Connection:
      type: object
      additionalProperties: false
      required: [alias, endpoint, id, profile_attribute]
      properties:
        alias: {type: string, title: Alias, description: 'The domain''s short name, usually its NetBIOS name. Users see it, and can type it before a backslash and their user name.'}
        endpoint: {oneOf: [{type: string, x-extensible-enum: [Embedded]}, {type: object, additionalProperties: false, required: [Ldaps], properties: {Ldaps: {$ref: '#/components/schemas/Ldaps'}}}]}
        former_profile_attribute: {type: [string, 'null'], title: 'Former profile attribute', description: 'The attribute that stored the profiles before. Needed until all profiles have been moved (passquorum user migrate-profiles).'}
        id: {$ref: '#/components/schemas/Id'}
        profile_attribute: {type: string, title: 'Profile attribute', description: 'The user attribute that stores the encrypted questions and answers.'}
    Ldaps:
      type: object
      additionalProperties: false
      required: [authorities, base, bind_name, bind_password, servers]
      properties:
        authorities: {type: string, title: 'Trusted CAs', description: 'PEM certificates of the CAs that sign the servers'' certificates, or the servers'' own certificates.'}
        base: {$ref: '#/components/schemas/Name', title: 'Search base', description: 'Such as DC=example,DC=com.'}
        bind_name: {type: string, title: Name, description: 'A DN. With Active Directory also a user principal name or DOMAIN\name.'}
        bind_password: {$ref: '#/components/schemas/Sealed', title: Password}
        client_certificate: {type: [string, 'null'], title: 'Client certificate file', description: 'For servers that demand a TLS client certificate. The absolute path of a PEM file on each node, with the certificate and its unencrypted key.'}
        disabled_filter: {type: [string, 'null'], title: 'Filter for disabled accounts', description: 'OpenLDAP and 389 only. Users who match this LDAP filter, such as (loginShell=/bin/false), count as disabled and get no new password.'}
        kind: {type: string, title: 'Directory type', default: active-directory, x-extensible-enum: [active-directory, openldap, '389', ad-lds]}
        passwords_only: {type: boolean, title: 'Passwords only', default: false, description: 'Use this directory only as a connected system that receives new passwords. Nobody signs in with its accounts.'}
        protected_groups: {$ref: '#/components/schemas/Names', title: 'Protected groups', description: 'Members are treated as protected accounts, like Domain Admins. While one of these groups is missing and its members are unknown, every account counts as protected.'}
        push_sites: {$ref: '#/components/schemas/PushSites', title: 'AD sites to push to', description: 'Active Directory only. Each change to a user goes at once to every controller in these sites, without waiting for replication. The service account needs an extra permission (passquorum directory check).'}
        servers: {type: array, items: {type: string}, title: Servers, description: 'In order of preference. Enter ldaps://host or ldaps://host:port, or ldap://host for mandatory StartTLS. Active Directory also accepts dns://domain or dns://domain/site (the controllers in DNS), “default” (all controllers of this domain) and “client” (the controller that the user''s computer uses).'}
        user_filter: {type: [string, 'null'], title: 'User filter', description: 'OpenLDAP and 389 only. An LDAP filter for the entries that are users, such as (objectClass=posixAccount). Leave empty for inetOrgPerson.'}
    PushSites: {type: array, items: {type: string, maxLength: 63, minLength: 1}, description: 'AD sites to whose domain controllers a change of a user is pushed at once.', maxItems: 16}
    AdministratorGroup:
      type: object
      additionalProperties: false
      required: [connection, group]
      description: 'A group whose members may use the Admin site. Without a role they may do everything. One group at least keeps the full role.'
      properties:
        connection: {$ref: '#/components/schemas/Id'}
        group: {$ref: '#/components/schemas/Name'}
        role: {$ref: '#/components/schemas/AdminRole'}
    AdminRole: {oneOf: [{type: string, x-extensible-enum: [full, read-only, auditor, responder]}, {type: object, additionalProperties: false, required: [policy-administrator], properties: {policy-administrator: {type: array, items: {$ref: '#/components/schemas/Id'}, description: 'The policies that they may edit.', minItems: 1}}}]}
    RoleScope:
      type: object
      additionalProperties: false
      required: [connection, group]
      properties:
        connection: {$ref: '#/components/schemas/Id'}
        group: {$ref: '#/components/schemas/Name'}
    UserScope:
      type: object
      additionalProperties: false
      required: [allowed_groups, allowed_ous, connection, denied_groups, denied_ous]
      properties:
        allowed_groups: {$ref: '#/components/schemas/Names'}
        allowed_ous: {$ref: '#/components/schemas/Names'}
        connection: {$ref: '#/components/schemas/Id'}
        denied_groups: {$ref: '#/components/schemas/Names'}
        denied_ous: {$ref: '#/components/schemas/Names'}
    Lockout:
      type: object
      additionalProperties: false
      required: [duration, reset_after, threshold]
      properties:
        duration: {$ref: '#/components/schemas/Span', title: 'Lockout duration'}
        reset_after: {$ref: '#/components/schemas/Span', title: 'Reset the counter after', description: 'For a user, counted from the last failure. For an IP address, from the first failure.'}
        threshold: {type: integer, title: 'Lockout threshold'}
    Policy:
      type: object
      additionalProperties: false
      required: [id, lockout, name, password_rules, qa, scope, workflows]
      properties:
        connected_systems: {type: array, items: {$ref: '#/components/schemas/Identifier'}, title: 'Connected systems', description: 'After a reset or change through passquorum, these systems get the same password. They do not get a temporary password from the helpdesk.'}
        enforcement: {$ref: '#/components/schemas/EnforcementRules'}
        first_password: {$ref: '#/components/schemas/FirstPasswordSettings'}
        helpdesk: {$ref: '#/components/schemas/HelpdeskPolicy'}
        id: {$ref: '#/components/schemas/Id'}
        lockout: {$ref: '#/components/schemas/Lockout'}
        mail: {$ref: '#/components/schemas/PolicyMail'}
        methods: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/MethodList'}]}
        name: {type: string, title: Name, description: '1 to 100 characters.'}
        notices: {$ref: '#/components/schemas/Notices'}
        password_rules: {type: array, items: {$ref: '#/components/schemas/PasswordRule'}}
        qa: {$ref: '#/components/schemas/QaPolicy'}
        safeguards: {$ref: '#/components/schemas/Safeguards'}
        scope: {type: array, items: {$ref: '#/components/schemas/UserScope'}}
        workflows: {type: array, items: {$ref: '#/components/schemas/Workflow'}}
    MethodList:
      type: object
      additionalProperties: false
      required: [offered]
      description: 'What the activities AuthenticateWithPolicyMethods and RegisterPolicyMethods stand for.'
      properties:
        needs: {$ref: '#/components/schemas/Requirement'}
        offered: {type: array, items: {anyOf: [{type: string, x-extensible-enum: [questions, email-code]}, {$ref: '#/components/schemas/Factor'}]}, title: 'Offered methods', description: 'Users register these methods, and use them to verify their identity.', maxItems: 15, minItems: 1}
        privileged: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Privileged'}], title: 'Require more from privileged users', description: 'These are administrators, operators, protected accounts and the members of the privileged groups.'}
        questions_until: {type: [string, 'null'], title: 'Last day for security questions', description: 'Applies once you stop offering security questions. Until the end of this day (UTC), users who never had a strong method can still pass with their answers alone, and must then register a method. After it, or without a date, users without a method need a temporary access code.', pattern: '^[0-9]{4}-[0-9]{2}-[0-9]{2}$'}
    FirstPasswordSettings:
      type: object
      additionalProperties: false
      properties:
        address: {type: [string, 'null'], title: 'External site URL', description: 'Where new employees reach the Self-Service site from home, such as https://pw.example.com. Without it the link has the URL of a node. “This was not me” links, approval links and invitations to a recorded contact use this URL too.'}
        enabled: {type: boolean, title: 'New employees can get a link for their first password', description: 'Send it with an API token that has the scope first-password, or allow the helpdesk action “Send a link for a first password”.'}
        max_account_days: {type: integer, title: 'Maximum account age, in days', description: '1 to 180. The account must also never have logged on, and have no method.'}
        provider: {type: [string, 'null'], title: 'Text message provider', description: 'The name of a provider of text messages on the Strong methods page. It also sends to recorded numbers. Without it links go by email only, and contacts are addresses.'}
        valid_days: {type: integer, title: 'Link lifetime, in days', description: '1 to 14.'}
    LinkRequest:
      type: object
      additionalProperties: false
      required: [name, to]
      examples: [{name: alice, to: 'alice@home.example', valid_from: '2027-03-01'}]
      properties:
        language: {type: [string, 'null'], description: 'The language of the message, such as de.'}
        name: {type: string, description: 'Logon name, user principal name or email address.', minLength: 1}
        ticket: {$ref: '#/components/schemas/TicketNumber'}
        to: {type: string, description: 'A private email address or phone number.'}
        valid_from: {type: [string, 'null'], description: 'The first day on the clock of the daily tasks, such as 2027-03-01. Without it the link works at once.'}
    UnlockRequest:
      type: object
      additionalProperties: false
      required: [name]
      examples: [{name: alice, ticket: INC-4711}]
      properties:
        name: {type: string, description: 'Logon name, user principal name or email address.', minLength: 1}
        ticket: {$ref: '#/components/schemas/TicketNumber'}
    UnlockedAccount:
      type: object
      additionalProperties: false
      required: [user, was_locked]
      examples: [{user: 'CORP\alice', was_locked: true}]
      properties:
        user: {type: string}
        was_locked: {type: boolean}
    SentLink:
      type: object
      additionalProperties: false
      required: [account, to, valid_from, valid_until]
      examples: [{account: alice, to: 'alice@home.example', valid_from: 1803859200000, valid_until: 1804118400000}]
      properties:
        account: {type: string}
        to: {type: string}
        valid_from: {$ref: '#/components/schemas/Time'}
        valid_until: {$ref: '#/components/schemas/Time'}
    Safeguards:
      type: object
      additionalProperties: false
      properties:
        allow_smart_card_passwords: {type: boolean, title: 'Allow passwords for smart-card accounts', description: 'Otherwise neither users nor operators can set a password for an account that requires a smart card. Such a password never expires, and works for network logons.'}
        approvers: {type: array, items: {type: string, x-extensible-enum: [staff, manager]}, title: 'Approval for callers without a method', description: 'Approval is needed only when the operator verifies a caller manually. One approval is enough. Without approvers, or if the policy does not require caller verification, operators act alone.'}
        deputies: {type: array, items: {$ref: '#/components/schemas/RoleScope'}, title: Deputies, description: 'Where managers and deputies can vouch, the members of these groups can do so for any user of the policy.'}
        exclude_protected: {type: boolean, deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
        inside_only_tasks: {type: array, items: {type: string, x-extensible-enum: [register, manage-profile, forgot-password, manage-passwords, unlock-account, custom, use-passcode, notifications]}, title: 'Workflows restricted to the company network'}
        limit_links: {type: boolean, deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
        max_failures: {type: [integer, 'null'], title: 'Maximum consecutive failures per method', description: '10 to 1000, and 100 by default. After this many failures, the method is blocked until the user enters a temporary access code. It still works in a browser in which they have passed or registered it.'}
        objection_link: {type: boolean, deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
        outside_change_needs_method: {type: boolean, title: 'A strong method for password changes outside the company network', description: 'Users enter their password, and then pass one strong method.'}
        outside_methods: {type: [integer, 'null'], title: 'More methods outside the company network', description: 'How many methods a reset or unlock requires outside the company network: 2 or more. A passkey alone is still enough if it is enough on the company network.'}
        outside_private_address: {type: boolean, title: 'A private address as the second method outside the company network', description: 'After a strong method, a code to the user''s private address counts as the additional method. It never counts for a privileged user. It needs a mail server.'}
        passcode_delay: {$ref: '#/components/schemas/Span', title: 'Delay temporary access codes', description: 'A code from the helpdesk works only after this time, so that the user has time to report an impostor. 1 minute to 72 hours, or 0 for no delay. Without a mail server there is no delay.'}
        protected_groups: {type: array, items: {$ref: '#/components/schemas/RoleScope'}, title: 'Exceptions for protected accounts', description: 'Protected accounts, such as Domain Admins, can use self-service only if they are in one of these groups. All members count as privileged users.'}
        registration_days: {type: [integer, 'null'], title: 'Registration deadline, in days from the first invitation', description: '1 to 365. Counts from each user''s first invitation or, until they are invited, from the day they first had to register. After the deadline, their password is no longer enough for a first registration.'}
        registration_inside_only: {type: boolean, title: 'First registration only on the company network', description: 'Elsewhere, users who never had a strong method need a recorded contact or a temporary access code to register, unless the workflow verifies them by questions or a private address.'}
        registration_until: {type: [string, 'null'], title: 'Registration deadline, as a date', description: 'After this day (UTC), users who never had a strong method need a temporary access code or a link for a first password, unless the workflow verifies them by questions or a private address.'}
        require_notification: {type: boolean, title: 'No reset without a notification', description: 'Requires a mail server and the policy''s setting “Notify the user”. Users need an email address in the directory, or a private one.'}
        send_passcodes: {type: boolean, title: 'Email temporary access codes', description: 'Operators do not see the code. It goes to a private address that the user confirmed after registering a strong method, or else to their Active Directory address if they cannot edit it. Users without such an address get no code.'}
        separate_counters: {type: boolean, deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
        verify_by_number: {type: boolean, title: 'Verify callers with their own methods', description: 'The operator gives the caller a number. The caller enters it on the Self-Service site and uses one of their methods. Requires “Operators must verify the caller first” in the policy.'}
        vouching: {type: boolean, title: 'Managers and deputies can vouch', description: 'A user''s manager or a deputy passes their own methods on the Self-Service site, and gets a temporary access code for the user. A dishonest voucher can take an account. It serves no privileged account, and is off while codes are emailed.'}
    Notices:
      type: object
      additionalProperties: false
      required: [administrators, user]
      description: 'Who gets a mail when a workflow has ended. The setting of a workflow replaces that of its policy.'
      properties:
        administrators: {type: boolean, title: 'Notify the administrators', description: 'At the addresses in the email settings.'}
        user: {type: boolean, title: 'Notify the user', description: 'At the email address in the directory, and at the user''s confirmed private address.'}
    EnforcementRules:
      type: object
      additionalProperties: false
      description: 'Which users the policy invites to register, and which it reminds. Leave out to write to no user.'
      properties:
        password_expiry: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/ReminderRule'}], title: 'Remind users to change their password', description: 'A password expires by the domain''s rules, including fine-grained password policies, or by its maximum age in passquorum, whichever is earlier.'}
        registration: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/ReminderRule'}], title: 'Invite users to register or to update their methods', description: 'Sends one invitation to each user who has not registered, or whose methods no longer meet the policy.'}
    ReminderRule:
      type: object
      additionalProperties: false
      required: [days]
      properties:
        days: {type: array, items: {type: integer, maximum: 365, minimum: 1}, maxItems: 10, uniqueItems: true}
        except: {type: array, items: {$ref: '#/components/schemas/RoleScope'}, description: 'Members of these groups are left out.'}
    HelpdeskPolicy:
      type: object
      additionalProperties: false
      description: 'Who helps the policy''s people, beside the realm''s operators, and with what.'
      properties:
        another_way: {type: boolean, title: 'Operators may verify a caller manually', description: 'For example, by calling back. The operator''s reason is audited, but not checked. The Safeguards page can require a second person''s approval.'}
        caller_factors: {type: array, items: {$ref: '#/components/schemas/Factor'}, title: 'Caller verification method', description: 'The caller reads out a code or approves a notification. If none is chosen, the policy''s strong methods apply, except passkeys and identity providers.', maxItems: 8}
        denied: {type: array, items: {$ref: '#/components/schemas/RoleScope'}, description: 'Members of these groups may not help the users of this policy, even if the realm lets them help every user.'}
        groups: {type: array, items: {$ref: '#/components/schemas/RoleScope'}}
        must_change: {type: string, title: 'After an operator has set a password', default: always, x-extensible-enum: [always, operator-chooses]}
        offline: {type: boolean, title: 'Operators may reset passwords offline', description: 'The operator reads out a response code, with which the caller''s offline computer accepts the new password. Choose the computer groups under General.'}
        passcode_hours: {type: [integer, 'null'], title: 'Maximum lifetime of temporary access codes, in hours', description: '1 to 168. This is also the default lifetime. If it is not set, operators choose up to 168, and the default is 24. Codes from administrators are not affected.'}
        tasks: {type: array, items: {$ref: '#/components/schemas/HelpdeskTask'}, title: 'Allowed helpdesk actions', description: 'What may be done one by one. Left out, unlock-profile, assign-passcode and enforce-update.'}
        verification: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Verification'}], title: 'Operators must verify the caller first', description: 'The caller uses a registered method. To help users who have none, also allow manual verification.'}
        workflows: {type: array, items: {$ref: '#/components/schemas/HelpdeskWorkflow'}, description: 'What may be done in one go.', maxItems: 20}
    Verification:
      type: object
      additionalProperties: false
      required: [questions, valid_for]
      properties:
        from: {type: string, title: 'Question type', default: mandatory, x-extensible-enum: [mandatory, helpdesk, both]}
        how: {oneOf: [{type: string, x-extensible-enum: [operator-types, operator-sees]}, {type: object, additionalProperties: false, required: [characters], properties: {characters: {type: integer, maximum: 8, minimum: 1}}}], title: 'How the answers are compared', default: operator-types, description: 'Checking single characters or showing the answer works only if the answer itself is stored, not just its hash. Answers to helpdesk questions are always stored; for mandatory questions, turn storing on under Advanced, Questions. An operator who sees an answer could misuse it.'}
        questions: {type: integer, title: 'Number of questions', description: '0 turns verification by questions off.', minimum: 0}
        valid_for: {$ref: '#/components/schemas/Span', title: 'Verification lifetime', description: '1 minute to 1 hour.'}
    HelpdeskTask: {type: string, x-extensible-enum: [unlock-profile, assign-passcode, enforce-update, reset-password, force-change, unlock-account, enable-account, remove-method, send-first-password-link]}
    HelpdeskWorkflow:
      type: object
      additionalProperties: false
      required: [enabled, id, name, tasks]
      description: 'Tasks that an operator does in one go, whether or not they may be done one by one. It ends with the first that fails. `first` is what the operator is asked before; its script and command are told their logon name as `values.operator`, and what is entered in a field `note`, or set as `note` by the script, goes into the audit.'
      properties:
        description: {type: string, maxLength: 500}
        descriptions: {$ref: '#/components/schemas/Translations'}
        enabled: {type: boolean}
        first: {$ref: '#/components/schemas/CustomActivity'}
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string, maxLength: 100, minLength: 1}
        names: {$ref: '#/components/schemas/Translations'}
        tasks: {type: array, items: {$ref: '#/components/schemas/HelpdeskTask'}, description: 'In their order. force-change and enable-account come after reset-password, assign-passcode after unlock-profile.', minItems: 1, uniqueItems: true}
    QaPolicy:
      type: object
      additionalProperties: false
      required: [min_answer_length, min_question_length, optional_to_register, questions, reject_answer_in_question, reject_same_answer, user_defined_to_register]
      properties:
        keep_mandatory_answers: {type: boolean, title: 'Store the answers to mandatory questions for the helpdesk', default: false, description: 'Operators can then see these answers, or ask the caller for single characters. If a workflow asks for nothing but these answers, an operator who has seen them could reset the password. Helpdesk questions are safer. Users are informed and must register again. If you turn this off later, users must register again before they can use a workflow that asks only for these answers.'}
        min_answer_length: {type: integer, title: 'Minimum answer length', description: 'Characters.'}
        min_question_length: {type: integer, title: 'Minimum length of a user''s own question', description: 'Characters.'}
        optional_to_register: {type: integer, title: 'Optional questions per user', description: 'How many each user chooses from the question list.'}
        questions: {type: array, items: {type: object, additionalProperties: false, required: [id, kind, text], properties: {id: {$ref: '#/components/schemas/Id'}, kind: {type: string, x-extensible-enum: [mandatory, optional, helpdesk]}, text: {type: string}, texts: {$ref: '#/components/schemas/Translations'}}}}
        reject_answer_in_question: {type: boolean, title: 'Refuse an answer that its question contains'}
        reject_same_answer: {type: boolean, title: 'Refuse the same answer to two questions'}
        user_defined_to_register: {type: integer, title: 'User-defined questions per user', description: 'Anyone who enters the user name sees these questions, and so learns that the user has registered. 0 avoids this.'}
    Translations: {type: object, additionalProperties: {type: string}, description: 'The same text in other languages, by language tag such as de or pt-br.', maxProperties: 50}
    PasswordRule:
      type: object
      additionalProperties: false
      description: 'One rule under the name of its kind, or else the fields of a PolicyRule. The realm writes the first form wherever a rule fits it.'
      minProperties: 1
      properties:
        Breached: {$ref: '#/components/schemas/Nothing'}
        Common: {$ref: '#/components/schemas/Nothing'}
        Complexity: {$ref: '#/components/schemas/ComplexityRule'}
        Dictionary: {$ref: '#/components/schemas/DictionaryRule'}
        Length: {$ref: '#/components/schemas/LengthRule'}
        Properties: {$ref: '#/components/schemas/PropertiesRule'}
        Repetition: {$ref: '#/components/schemas/RepetitionRule'}
        Sequence: {$ref: '#/components/schemas/SequenceRule'}
        Symmetry: {$ref: '#/components/schemas/SymmetryRule'}
        rule: {$ref: '#/components/schemas/Rule'}
        sites_only: {type: boolean, default: false}
        text: {type: string}
        texts: {$ref: '#/components/schemas/Translations'}
    LengthRule:
      type: object
      additionalProperties: false
      required: [max, min]
      properties:
        max: {type: integer, title: 'Maximum length', description: 'At most 256.'}
        min: {type: integer, title: 'Minimum length', description: 'Characters.'}
    ComplexityRule:
      type: object
      additionalProperties: false
      required: [forbid_names, min_kinds]
      properties:
        forbid_names: {type: boolean, title: 'Refuse the display name and user name'}
        min_kinds: {type: integer, title: 'Character types', description: '1 to 4 of these five: uppercase letters, lowercase letters, letters without case, numbers and symbols. Only ASCII numbers and symbols count.'}
    RepetitionRule:
      type: object
      additionalProperties: false
      properties:
        anywhere: {type: [integer, 'null'], title: 'Maximum occurrences of one character', description: '2 refuses ABACA.'}
        case_sensitive: {type: boolean, title: 'Repetitions: treat uppercase and lowercase letters as different', default: false}
        in_a_row: {type: [integer, 'null'], title: 'Maximum identical characters in a row', description: '2 refuses AAA.'}
    SequenceRule:
      type: object
      additionalProperties: false
      required: [longest]
      properties:
        case_sensitive: {type: boolean, title: 'Sequences: treat uppercase and lowercase letters as different', default: false}
        longest: {type: integer, title: 'Maximum sequence length', description: 'For example, a maximum of 2 refuses ABC and 321.'}
    SymmetryRule:
      type: object
      additionalProperties: false
      properties:
        case_sensitive: {type: boolean, title: 'Palindromes: treat uppercase and lowercase letters as different', default: false}
        ends: {type: [integer, 'null'], title: 'Maximum characters mirrored from the start to the end', description: '2 refuses pas47sap.'}
        part: {type: [integer, 'null'], title: 'Longest palindrome inside a password', description: 'Characters.'}
        refuse_whole: {type: boolean, title: 'Refuse palindromes', default: false, description: 'These read the same backwards, such as pass8ssap.'}
    DictionaryRule:
      type: object
      additionalProperties: false
      required: [words, anywhere]
      properties:
        anywhere: {type: boolean, title: 'Refuse these words anywhere in a password', description: 'Otherwise only a password that is exactly one of these words is refused.'}
        words: {type: array, items: {type: string}, title: 'Words to refuse', description: 'At most 5000 words of 3 to 50 characters. Uppercase and lowercase letters are treated alike.', maxItems: 5000}
    PropertiesRule:
      type: object
      additionalProperties: false
      required: [properties, shortest]
      properties:
        properties: {type: array, items: {type: string, x-extensible-enum: [account-name, display-name, principal-name, mail]}, title: 'Details of the user to refuse'}
        shortest: {type: integer, title: 'Shortest part to refuse', description: 'Names and addresses are split into parts at every character that is not a letter or a digit. Parts with fewer characters than this are allowed in a password.'}
    Passwords:
      type: object
      additionalProperties: false
      description: 'A user whom no policy here is for gets the password_rules of the management policy that serves them.'
      properties:
        connected_systems: {type: array, items: {$ref: '#/components/schemas/ConnectedSystem'}, maxItems: 16}
        controllers: {type: array, items: {$ref: '#/components/schemas/ControllerSettings'}}
        policies: {type: array, items: {$ref: '#/components/schemas/PasswordPolicy'}}
        word_lists: {type: object, additionalProperties: {type: string, description: 'A word on each line.'}}
    PasswordPolicy:
      type: object
      additionalProperties: false
      required: [id, mode, name, rules, scope]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        message: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/PolicyMessage'}]}
        mode: {type: string, title: State, x-extensible-enum: ['off', shadow, 'on']}
        name: {type: string, title: Name}
        rules: {type: array, items: {$ref: '#/components/schemas/PolicyRule'}}
        scope: {type: array, items: {$ref: '#/components/schemas/PasswordScope'}}
    PasswordScope:
      type: object
      additionalProperties: false
      required: [connection]
      properties:
        connection: {$ref: '#/components/schemas/Id'}
        groups: {$ref: '#/components/schemas/Names', title: 'And in one of these groups', description: 'Includes nested members. If you choose no group, the policy applies to all users in the OUs. With neither groups nor OUs, it applies to the whole domain.'}
        ous: {$ref: '#/components/schemas/Names', title: 'In one of these OUs or their sub-OUs', description: 'If you choose no OU, the policy applies to the members of the groups in any OU.'}
    PolicyRule:
      type: object
      additionalProperties: false
      required: [rule]
      properties:
        rule: {$ref: '#/components/schemas/Rule'}
        sites_only: {type: boolean, title: 'Do not enforce on domain controllers', default: false, description: 'The rule then applies only to passwords that are set through passquorum.'}
        text: {type: string, title: 'Custom text', description: 'Shown instead of the built-in text.'}
        texts: {$ref: '#/components/schemas/Translations'}
    PolicyMessage:
      type: object
      additionalProperties: false
      required: [text]
      properties:
        hides_rules: {type: boolean, title: 'Show the message instead of the rules', default: false, description: 'Users then read only the message, also when a password is refused.'}
        text: {type: string, title: Message, description: 'Users see this text below the rules. It does not affect which passwords are accepted.'}
        texts: {$ref: '#/components/schemas/Translations'}
    Rule:
      type: object
      additionalProperties: false
      maxProperties: 1
      minProperties: 1
      properties:
        Age: {$ref: '#/components/schemas/AgeRule'}
        Breached: {$ref: '#/components/schemas/Nothing'}
        Common: {$ref: '#/components/schemas/Nothing'}
        Complexity: {$ref: '#/components/schemas/ComplexityRule'}
        Dictionary: {$ref: '#/components/schemas/WordRule'}
        Disallowed: {$ref: '#/components/schemas/DisallowedRule'}
        History: {$ref: '#/components/schemas/HistoryRule'}
        Keyboard: {$ref: '#/components/schemas/KeyboardRule'}
        Length: {$ref: '#/components/schemas/LengthRule'}
        Properties: {$ref: '#/components/schemas/AttributeRule'}
        Repetition: {$ref: '#/components/schemas/RepetitionRule'}
        Required: {$ref: '#/components/schemas/RequiredRule'}
        Sequence: {$ref: '#/components/schemas/SequenceRule'}
        Similarity: {$ref: '#/components/schemas/SimilarityRule'}
        Symmetry: {$ref: '#/components/schemas/SymmetryRule'}
    RequiredRule:
      type: object
      additionalProperties: false
      properties:
        capitals: {type: [integer, 'null'], title: 'Minimum uppercase letters'}
        characters: {type: string, title: 'List of required characters', description: 'Without separators, such as !?#'}
        different: {type: [integer, 'null'], title: 'Minimum unique characters'}
        digits: {type: [integer, 'null'], title: 'Minimum numbers'}
        letters: {type: [integer, 'null'], title: 'Minimum letters'}
        of_characters: {type: [integer, 'null'], title: 'Minimum characters from that list', description: 'One, if it is not set.'}
        others: {type: [integer, 'null'], title: 'Minimum symbols', description: 'Neither letters nor digits.'}
        small: {type: [integer, 'null'], title: 'Minimum lowercase letters'}
    DisallowedRule:
      type: object
      additionalProperties: false
      properties:
        capitals: {type: boolean, title: 'Refuse uppercase letters', default: false}
        characters: {type: string, title: 'List of refused characters', description: 'Without separators, such as <>&'}
        digits: {type: boolean, title: 'Refuse numbers', default: false}
        non_ascii: {type: boolean, title: 'Refuse characters outside ASCII', default: false, description: 'Such as ä and €, which many keyboards lack.'}
        others: {type: boolean, title: 'Refuse symbols', default: false}
        small: {type: boolean, title: 'Refuse lowercase letters', default: false}
        spaces: {type: boolean, title: 'Refuse spaces', default: false}
        tolerated: {type: integer, title: 'Tolerated characters', description: 'How many refused characters are still accepted, counted separately for each type and for the list.'}
    KeyboardRule:
      type: object
      additionalProperties: false
      required: [longest]
      properties:
        layouts: {type: array, items: {type: string, x-extensible-enum: [qwerty, qwertz, azerty]}, title: Keyboards}
        longest: {type: integer, title: 'Maximum adjacent keys', description: 'For example, a maximum of 3 refuses qwer and 1qaz.'}
    WordRule:
      type: object
      additionalProperties: false
      properties:
        anywhere: {type: boolean, title: 'Refuse these words anywhere in a password', default: false, description: 'Otherwise only a password that is exactly one of these words is refused.'}
        beginning: {type: [integer, 'null'], title: 'Maximum leading characters of a word', description: 'For the word “password”, a maximum of 5 accepts passw and refuses passwo. If empty, only whole words are refused.'}
        lists: {type: array, items: {type: string}, title: 'Word lists to refuse', description: 'The names of word lists on the Passwords page.'}
        reversed: {type: boolean, title: 'Also when written backwards', default: false}
        substitutions: {type: boolean, title: 'Also with character substitutions', default: false, description: 'Such as p@ssw0rd.'}
        words: {type: array, items: {type: string}, title: 'Words to refuse', description: 'At most 5000 words of 3 to 50 characters. Uppercase and lowercase letters are treated alike.'}
    AttributeRule:
      type: object
      additionalProperties: false
      required: [attributes, shortest]
      properties:
        attributes: {type: array, items: {type: string}, title: 'Attributes to refuse', description: 'LDAP names of attributes that the service account can read, such as sn or telephoneNumber.'}
        reversed: {type: boolean, title: 'Also when written backwards', default: false}
        shortest: {type: integer, title: 'Shortest part to refuse', description: 'Names and addresses are split into parts at every character that is not a letter or a digit. Parts with fewer characters than this are allowed in a password.'}
        substitutions: {type: boolean, title: 'Also with character substitutions', default: false, description: 'Such as p@ssw0rd.'}
    SimilarityRule:
      type: object
      additionalProperties: false
      required: [longest]
      properties:
        longest: {type: integer, title: 'Maximum consecutive characters from the current password', description: 'Forwards or backwards. A reset does not know the current password, so this applies only to changes.'}
    HistoryRule:
      type: object
      additionalProperties: false
      required: [remembered]
      properties:
        remembered: {type: integer, title: 'Previous passwords to refuse', description: 'At most 50. Only passwords that were set through passquorum are remembered.'}
    AgeRule:
      type: object
      additionalProperties: false
      properties:
        by_length: {type: array, items: {type: object, additionalProperties: false, required: [days, length], properties: {days: {type: integer}, length: {type: integer}}}, title: 'Maximum age by password length', description: 'Pairs of a length and an age in days. Applies only to passwords that were set through passquorum.'}
        least_days: {type: [integer, 'null'], title: 'Minimum password age, in days', description: 'Applies only to password changes. A reset is always possible.'}
        most_days: {type: [integer, 'null'], title: 'Maximum password age, in days', description: 'When a password is older, a daily task makes the user change it at the next logon. Its first run includes passwords that are already too old. It skips accounts whose password never expires or cannot be changed.'}
    ControllerSettings:
      type: object
      additionalProperties: false
      required: [connection, container]
      properties:
        connection: {$ref: '#/components/schemas/Id'}
        container: {$ref: '#/components/schemas/Name', title: 'DN of the rules object', description: 'Such as CN=passquorum-rules,CN=One Identity,CN=System,DC=corp,DC=example. The leader creates it; its parent must exist.'}
        on_failure: {type: string, title: 'When a controller cannot use its rules', x-extensible-enum: [open, closed]}
        without_proof: {type: boolean, title: 'Do not check that the controllers enforce the rules', default: false, description: 'The check needs NTLM and the RPC ports. Without the check, the realm relies on what the agent on each domain controller reports.'}
    ConnectedSystem:
      type: object
      additionalProperties: false
      required: [label, name, target]
      properties:
        label: {type: string, title: Label, description: 'What users call the system.'}
        name: {$ref: '#/components/schemas/Identifier', title: Name, description: 'For policies and commands: up to 32 lowercase letters, digits and underscores.'}
        target: {oneOf: [{type: object, additionalProperties: false, required: [ldap], properties: {ldap: {$ref: '#/components/schemas/LdapTarget'}}}, {type: object, additionalProperties: false, required: [scim], properties: {scim: {$ref: '#/components/schemas/ScimTarget'}}}, {type: object, description: 'A kind of system that a later release adds.', not: {anyOf: [{required: [ldap]}, {required: [scim]}]}}]}
        user_attribute: {type: string, title: 'Source attribute', default: account-name, description: 'The attribute in the user''s own directory that identifies their account in the connected system. Users must not be able to write it.', x-extensible-enum: [account-name, principal-name, mail, employee-id, employee-number]}
    LdapTarget:
      type: object
      additionalProperties: false
      required: [connection, excluded_groups]
      properties:
        attribute: {type: string, title: 'Target attribute', default: account-name, description: 'It must equal the source attribute for exactly one account in the connected system.', x-extensible-enum: [account-name, principal-name, mail, employee-id, employee-number]}
        connection: {$ref: '#/components/schemas/Id', title: Connection, description: 'Its service account needs permission to reset passwords.'}
        excluded_groups: {$ref: '#/components/schemas/Names', title: 'Excluded groups', description: 'Passwords of their members, including nested members, are never synchronised. Add the system''s administrator groups.'}
    ScimTarget:
      type: object
      additionalProperties: false
      required: [excluded_groups, token, url]
      properties:
        attribute: {type: string, title: 'Target attribute', default: userName, description: 'It must equal the source attribute for exactly one account in the connected system.', x-extensible-enum: [userName, externalId]}
        authorities: {type: string, title: 'Trusted CAs', description: 'PEM certificates of the CAs that sign the service''s certificate. Leave empty to use the CAs that the node''s operating system trusts.'}
        excluded_groups: {type: array, items: {type: string}, title: 'Excluded groups', description: 'The groups'' display names in the SCIM service. Passwords of their members are never synchronised. Add the system''s administrator groups.', maxItems: 100}
        token: {$ref: '#/components/schemas/Sealed', title: 'Bearer token', description: 'Enter it again if you change the base URL.'}
        url: {type: string, title: 'Base URL', description: 'Without /Users, such as https://scim.example.com/v2.', maxLength: 1000}
    NewConnectedSystem:
      type: object
      additionalProperties: false
      required: [label, target]
      properties:
        label: {type: string}
        policies: {type: [array, 'null'], items: {$ref: '#/components/schemas/Id'}, description: 'Exactly these policies use it afterwards. Leave out to change no policy.'}
        target: {oneOf: [{type: object, additionalProperties: false, required: [ldap], properties: {ldap: {$ref: '#/components/schemas/LdapTarget'}}}, {type: object, additionalProperties: false, required: [scim], properties: {scim: {$ref: '#/components/schemas/NewScimTarget'}}}]}
        user_attribute: {type: string, default: account-name, enum: [account-name, principal-name, mail, employee-id, employee-number]}
    NewScimTarget:
      type: object
      additionalProperties: false
      required: [excluded_groups, url]
      properties:
        attribute: {type: string, default: userName, enum: [userName, externalId]}
        authorities: {type: string}
        excluded_groups: {type: array, items: {type: string}, maxItems: 100}
        token: {type: [string, 'null'], description: 'In clear. Leave out to keep the one that is stored for this URL.', maxLength: 4096}
        url: {type: string, maxLength: 1000}
    SystemCheckRequest:
      type: object
      additionalProperties: false
      properties:
        user: {type: [string, 'null'], description: 'A logon name. The answer then says which account would get the password, or why none.'}
    SystemCheck:
      type: object
      additionalProperties: false
      required: [ok, text]
      properties:
        ok: {type: boolean}
        text: {type: string, description: 'A sentence for the administrator.'}
    SystemResult:
      type: object
      additionalProperties: false
      required: [label, name, result, text]
      properties:
        label: {type: string}
        name: {$ref: '#/components/schemas/Identifier'}
        result: {type: string, description: '`unknown`: the password was sent, and no answer came.', x-extensible-enum: [set, refused, unreachable, unknown, no-account, not-allowed]}
        text: {type: string}
    Controllers:
      type: object
      additionalProperties: false
      required: [authority, domains, realm]
      properties:
        authority: {type: string, description: 'The PEM certificate of the authority that signs the rules.'}
        domains: {type: array, items: {$ref: '#/components/schemas/DomainControllers'}}
        realm: {$ref: '#/components/schemas/Id'}
    DomainControllers:
      type: object
      additionalProperties: false
      required: [container, controllers, domain, issued, trouble, version]
      properties:
        container: {$ref: '#/components/schemas/Name'}
        controllers: {type: array, items: {$ref: '#/components/schemas/ControllerStatus'}}
        domain: {type: string}
        issued: {$ref: '#/components/schemas/TimeOrNone'}
        trouble: {type: [string, 'null']}
        version: {type: [string, 'null']}
    ControllerStatus:
      type: object
      additionalProperties: false
      required: [agent_runs, enforcement, name, problems]
      properties:
        agent_runs: {type: boolean}
        enforcement: {type: string, x-extensible-enum: [enforces, old-rules, does-not-enforce, refuses-everything, not-proved]}
        name: {type: string}
        problems: {type: array, items: {type: string}}
    ExplainedRules: {oneOf: [{type: object, additionalProperties: false, required: [found], properties: {found: {type: string, enum: [nobody, several]}}}, {type: object, additionalProperties: false, required: [dn, found, remarks, rules, shadow], properties: {dn: {$ref: '#/components/schemas/Name'}, found: {type: string, enum: [one]}, remarks: {type: array, items: {type: string}}, rules: {type: array, items: {$ref: '#/components/schemas/ExplainedRule'}}, shadow: {type: [string, 'null']}}}]}
    ExplainedRule:
      type: object
      additionalProperties: false
      required: [decides, everywhere, from, source, text]
      properties:
        decides: {type: boolean, description: 'False if another rule is as strict or stricter.'}
        everywhere: {type: boolean}
        from: {type: string}
        source: {type: string, x-extensible-enum: [domain, pso, password-policy, management-policy]}
        text: {type: string}
    WhatIf:
      type: object
      additionalProperties: false
      required: [config, group]
      properties:
        config: {$ref: '#/components/schemas/RealmConfig'}
        group: {$ref: '#/components/schemas/Name'}
    Effects:
      type: object
      additionalProperties: false
      required: [effects]
      properties:
        effects: {type: array, items: {$ref: '#/components/schemas/Effect'}}
    Effect:
      type: object
      additionalProperties: false
      required: [added, after, before, differs_in_detail, dropped, users]
      properties:
        added: {type: array, items: {type: string}}
        after: {type: [string, 'null']}
        before: {type: [string, 'null']}
        differs_in_detail: {type: boolean}
        dropped: {type: array, items: {type: string}}
        users: {type: integer, minimum: 0}
    Workflow:
      type: object
      additionalProperties: false
      required: [activities, description, enabled, id, kind, name]
      properties:
        activities: {type: array, items: {$ref: '#/components/schemas/Activity'}}
        description: {type: string}
        descriptions: {$ref: '#/components/schemas/Translations'}
        enabled: {type: boolean}
        hidden: {type: boolean, description: 'Off the front page.'}
        id: {$ref: '#/components/schemas/Id'}
        kind: {type: string, x-extensible-enum: [register, manage-profile, forgot-password, manage-passwords, unlock-account, custom, use-passcode, notifications]}
        name: {type: string}
        names: {$ref: '#/components/schemas/Translations'}
        notices: {$ref: '#/components/schemas/Notices'}
    Nothing: {type: object, additionalProperties: false}
    Activity:
      type: object
      additionalProperties: false
      maxProperties: 1
      minProperties: 1
      properties:
        AcceptAgreement: {type: object, additionalProperties: false, required: [text], properties: {text: {type: string}, texts: {$ref: '#/components/schemas/Translations'}}}
        AuthenticateWithFactor: {$ref: '#/components/schemas/FactorAuthentication'}
        AuthenticateWithMailCode: {$ref: '#/components/schemas/MailCodeAuthentication'}
        AuthenticateWithPasscode: {$ref: '#/components/schemas/Nothing'}
        AuthenticateWithPassword: {$ref: '#/components/schemas/Nothing'}
        AuthenticateWithPolicyMethods: {$ref: '#/components/schemas/Nothing'}
        AuthenticateWithQuestions: {$ref: '#/components/schemas/QuestionAuthentication'}
        AuthenticationMethods: {$ref: '#/components/schemas/AuthenticationMethods'}
        Captcha: {$ref: '#/components/schemas/Captcha'}
        ChangePassword: {$ref: '#/components/schemas/OnlyAround'}
        Custom: {$ref: '#/components/schemas/CustomActivity'}
        EditProfile: {$ref: '#/components/schemas/EditProfile'}
        EnableAccount: {$ref: '#/components/schemas/OnlyAround'}
        RegisterMethods: {$ref: '#/components/schemas/RegisterMethods'}
        RegisterPolicyMethods: {$ref: '#/components/schemas/Nothing'}
        RegisterPrivateAddress: {$ref: '#/components/schemas/RegisterPrivateAddress'}
        ResetPassword: {$ref: '#/components/schemas/ResetPassword'}
        RestartOnError: {$ref: '#/components/schemas/Nothing'}
        SubscribeToNotifications: {$ref: '#/components/schemas/SubscribeToNotifications'}
        UnlockAccount: {$ref: '#/components/schemas/OnlyAround'}
    EditProfile:
      type: object
      additionalProperties: false
      properties:
        around: {$ref: '#/components/schemas/Around'}
        only_when_out_of_date: {type: boolean, title: 'Only for users whose questions do not meet the policy', description: 'Other users skip this step.'}
    ResetPassword:
      type: object
      additionalProperties: false
      required: [must_change, unlock]
      properties:
        around: {$ref: '#/components/schemas/Around'}
        must_change: {type: boolean, title: 'Require another change at the next logon', description: 'The new password then works for one logon only.'}
        offline: {type: boolean, title: 'Allow users to reset passwords offline', description: 'The user gets a response code to type on a computer that cannot reach the domain. That computer then accepts the new password. Name the groups of these computers on the page General.'}
        unlock: {type: boolean, title: 'Unlock the account too', description: 'Otherwise an account that the domain has locked stays locked until the domain unlocks it.'}
    Captcha:
      type: object
      additionalProperties: false
      required: [difficulty, pause]
      properties:
        difficulty: {type: integer, title: 'Difficulty (bits)', description: '8 to 22. Each additional bit doubles the work of the browser. Users do not notice 16 bits. 22 bits take a slow phone half a minute.'}
        pause: {$ref: '#/components/schemas/Span', title: 'Wait time without JavaScript', description: 'A browser without JavaScript shows a question instead of the automatic check. The user must wait this long before answering. At most a minute.'}
    SubscribeToNotifications:
      type: object
      additionalProperties: false
      required: [offered]
      properties:
        around: {$ref: '#/components/schemas/Around'}
        offered: {type: array, items: {type: string, x-extensible-enum: [password, account, questions, other, failure, helpdesk, reminders]}, title: 'Emails that users can turn off'}
    RegisterPrivateAddress:
      type: object
      additionalProperties: false
      properties:
        around: {$ref: '#/components/schemas/Around'}
        required: {type: boolean, title: 'Every user must have a private address', description: 'Otherwise users can continue without one, and remove theirs.'}
    OnlyAround:
      type: object
      additionalProperties: false
      properties:
        around: {$ref: '#/components/schemas/Around'}
    Around:
      type: object
      additionalProperties: false
      description: 'What is asked around a built-in activity; a script, a command or both.'
      properties:
        command: {$ref: '#/components/schemas/Identifier'}
        reads: {type: array, items: {$ref: '#/components/schemas/UserAttribute'}, description: 'User attributes that the script and the command get.'}
        script: {type: string, description: 'Rhai; functions by phase: pre_load, post_load, pre_executing.'}
    CustomActivity:
      type: object
      additionalProperties: false
      required: [instruction, name]
      properties:
        command: {$ref: '#/components/schemas/Identifier'}
        controls: {type: array, items: {$ref: '#/components/schemas/FormControl'}, maxItems: 12}
        instruction: {type: string}
        instructions: {$ref: '#/components/schemas/Translations'}
        name: {type: string}
        names: {$ref: '#/components/schemas/Translations'}
        reads: {type: array, items: {$ref: '#/components/schemas/UserAttribute'}, description: 'User attributes that the script and the command get.'}
        script: {type: string, description: 'Rhai; functions by phase: pre_load, post_load, pre_executing.'}
    Identifier: {type: string, pattern: '^[a-z][a-z0-9_]{0,31}$'}
    FormControl:
      type: object
      additionalProperties: false
      required: [id, kind, label]
      properties:
        id: {$ref: '#/components/schemas/Identifier'}
        kind: {oneOf: [{type: string, x-extensible-enum: [Label, Checkbox]}, {type: object, additionalProperties: false, maxProperties: 1, minProperties: 1, properties: {Choice: {type: array, items: {type: string}, maxItems: 50, minItems: 2}, Secret: {$ref: '#/components/schemas/TextBounds'}, Text: {$ref: '#/components/schemas/TextBounds'}}}]}
        label: {type: string}
        labels: {$ref: '#/components/schemas/Translations'}
        options: {type: object, additionalProperties: {type: array, items: {type: string}, maxItems: 50, minItems: 2}, description: 'Names of the options in other languages, in the same order. Scripts and commands always get the text from `kind`.', maxProperties: 50}
        required: {type: boolean}
    TextBounds:
      type: object
      additionalProperties: false
      required: [least, most]
      properties:
        least: {type: integer}
        most: {type: integer}
    QuestionAuthentication:
      type: object
      additionalProperties: false
      required: [ask]
      properties:
        ask: {oneOf: [{type: string, x-extensible-enum: [All]}, {type: object, additionalProperties: false, required: [Random], properties: {Random: {type: integer}}}, {type: object, additionalProperties: false, required: [These], properties: {These: {type: array, items: {$ref: '#/components/schemas/Id'}}}}]}
        from: {type: array, items: {type: string, x-extensible-enum: [mandatory, optional, own]}}
        name_wrong: {type: boolean}
        too_few: {type: string, x-extensible-enum: [ask-all, refuse]}
    MailCodeAuthentication:
      type: object
      additionalProperties: false
      required: [digits, life]
      properties:
        digits: {type: integer, title: 'Code length', description: '6 to 10.'}
        life: {$ref: '#/components/schemas/Span', title: 'Code lifetime', description: '1 to 30 minutes. Email may take a minute or two.'}
        to: {type: string, title: 'Send the code to', description: 'Users register a private address in a workflow that contains the activity “Register private email address”.', x-extensible-enum: [directory, private, private-or-directory]}
    Factor: {type: string, x-extensible-pattern: '^(app|passkey|recovery-code|radius|(provider|identity):[a-z][a-z0-9_]{0,31})$'}
    FactorAuthentication:
      type: object
      additionalProperties: false
      required: [factor]
      properties:
        factor: {$ref: '#/components/schemas/Factor', title: 'Strong method', description: 'app, passkey, recovery-code, radius, provider:NAME or identity:NAME.'}
    RegisterMethods:
      type: object
      additionalProperties: false
      required: [offered]
      properties:
        least: {type: integer, title: 'Minimum methods to register', description: 'Users cannot continue until they have this many methods.', maximum: 6, minimum: 0}
        offered: {type: array, items: {type: string, x-extensible-enum: [passkey, app, phone, recovery-codes, private-address, questions]}, title: 'What users can register', minItems: 1}
    AuthenticationMethods:
      type: object
      additionalProperties: false
      required: [offered]
      properties:
        needs: {$ref: '#/components/schemas/Requirement'}
        offered: {type: array, items: {$ref: '#/components/schemas/AuthenticationMethod'}}
        privileged: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Privileged'}], title: 'Require more from privileged users', description: 'These are administrators, operators, protected accounts and the members of the privileged groups.'}
        questions_fade: {type: boolean, title: 'Questions count only for users without a strong method', description: 'A user who has or had a strong method cannot pass with questions any more.'}
    Requirement:
      type: object
      additionalProperties: false
      properties:
        methods: {type: integer, title: 'Methods required', default: 1, description: 'How many different methods a user needs to verify their identity.', minimum: 1}
        passkey_suffices: {type: boolean, title: 'A passkey alone is enough', description: 'A user who verifies with a passkey needs no other method. Anybody else must meet “Methods required” and “Strong methods required”, even if they own a passkey.'}
        phishing_resistant: {type: boolean, title: 'Require a passkey', description: 'A passkey does not work on a phishing site.'}
        strong: {type: integer, title: 'Strong methods required', default: 0, description: 'How many of the required methods must be strong. Questions, the password and a code by email are not strong methods.', minimum: 0}
    Privileged:
      type: object
      additionalProperties: false
      required: [needs]
      properties:
        groups: {type: array, items: {$ref: '#/components/schemas/RoleScope'}}
        needs: {$ref: '#/components/schemas/Requirement'}
    AuthenticationMethod:
      type: object
      additionalProperties: false
      maxProperties: 1
      minProperties: 1
      properties:
        Factor: {$ref: '#/components/schemas/Factor'}
        MailCode: {$ref: '#/components/schemas/MailCodeAuthentication'}
        Password: {$ref: '#/components/schemas/Nothing'}
        Questions: {$ref: '#/components/schemas/QuestionAuthentication'}
    General:
      type: object
      additionalProperties: false
      required: [organisation, session, source_limit]
      properties:
        attempts: {$ref: '#/components/schemas/AttemptSettings'}
        certificate_life: {$ref: '#/components/schemas/Span', title: 'Node certificate lifetime', description: 'Applies to new certificates. Each node renews its certificate after about two thirds of this time.'}
        daily_tasks: {$ref: '#/components/schemas/DailyTime', title: 'Default start time', description: 'Such as 03:00 Europe/Berlin, which follows daylight saving time. 03:00 alone means UTC, and 03:00+01:00 a fixed offset. Pages, reports and emails use this time zone too.'}
        factors: {$ref: '#/components/schemas/Factors'}
        history: {$ref: '#/components/schemas/HistorySettings'}
        inside_networks: {type: array, items: {type: string}, title: 'Company networks', description: 'Such as 10.0.0.0/8. Without a list, only private, link-local and loopback addresses count as the company network. Visitors of a DMZ node always count as outside. Nodes must see each visitor''s own IP address, not the load balancer''s.'}
        languages: {$ref: '#/components/schemas/LanguageSettings'}
        leaver_days: {type: [integer, 'null'], title: 'Remove leavers'' methods, after days', description: '1 to 3650. Accounts that have been disabled or deleted for this long lose their methods, private addresses and password hashes. If an account is no longer found, or unusually many are affected, you must first confirm the removal under Daily tasks.', maximum: 3650, minimum: 1}
        leavers: {type: array, items: {$ref: '#/components/schemas/UserScope'}, description: 'Users who have left: their profiles are removed once a day. At most one entry for each domain.'}
        logging: {type: array, items: {type: string, description: 'Such as `raft=debug` or `3:sites=trace`.'}, title: 'Log levels', description: '[NODE:][COMPONENT=]LEVEL, such as debug, raft=trace or 3:sites=debug. The last one that matches applies.'}
        logon: {$ref: '#/components/schemas/Logon'}
        looks: {$ref: '#/components/schemas/Looks'}
        mail: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Mail'}]}
        mirror: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/MirrorSettings'}]}
        monitors: {type: array, items: {type: string, description: 'An address or a network.'}, title: Monitors, description: 'Addresses or networks that may read /status and /metrics without a token. Except on DMZ nodes, loopback addresses and nodes whose cluster address is an IP address may too.'}
        offline: {$ref: '#/components/schemas/OfflineSettings'}
        organisation: {type: string, title: Name, description: 'Shown on every page.'}
        passwords: {$ref: '#/components/schemas/Passwords'}
        personal_data: {type: string, title: 'User name shown on pages', description: 'A hidden name shows only its first letters: Sam Smith (CORP\SSmith) becomes S** S**** (CORP\S*****). A display name appears only after the user has proved who they are. Hiding user names also hides notes in reports, and deletes them from a PostgreSQL history database.', x-extensible-enum: [shown, display-name, hidden]}
        reports: {$ref: '#/components/schemas/ReportSettings'}
        schedules: {type: object, additionalProperties: {$ref: '#/components/schemas/Schedule'}, description: 'The sorts of daily tasks that have days or a time of their own.', propertyNames: {$ref: '#/components/schemas/DailyTaskName'}}
        session: {$ref: '#/components/schemas/Span', title: 'Self-service session timeout', description: 'From the user''s first step to the last.'}
        source_limit: {$ref: '#/components/schemas/Lockout'}
        webhooks: {type: array, items: {$ref: '#/components/schemas/Webhook'}, maxItems: 8}
    LanguageSettings:
      type: object
      additionalProperties: false
      properties:
        offered: {type: array, items: {type: string}, title: 'Offered languages', description: 'The languages of pages, emails and text messages. English is always offered. If none is named, German and Arabic are offered too.'}
        texts: {type: object, additionalProperties: {type: object, additionalProperties: {type: string}}, title: 'Your own texts', description: 'By language and name, in the syntax of Fluent. They replace the built-in texts of the Self-Service and Helpdesk sites.'}
    AttemptSettings:
      type: object
      additionalProperties: false
      properties:
        one_password_counter: {type: boolean, deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
        source_counts_only_failures: {type: boolean, deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
        staff_max_failures: {type: [integer, 'null'], title: 'Maximum consecutive failures for administrators and operators', description: '10 to 1000, and 100 by default. After this many failures with one method, that method is blocked until they enter a temporary access code from an administrator. It still works in a browser in which they have passed or registered it.'}
        staff_separate_counters: {type: boolean, deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
    ReportSettings:
      type: object
      additionalProperties: false
      properties:
        allowance: {type: [integer, 'null'], title: 'User limit', description: 'The number of users that your licence or budget covers. If there are more users, administrators see a warning after each sign-in. Nothing is blocked.', minimum: 0}
        days: {type: integer, title: 'Report period, in days', default: 7, description: 'Counted back from the day of the email, or forward for expiring passwords.', maximum: 366, minimum: 1}
        mailed: {type: array, items: {$ref: '#/components/schemas/ReportName'}, title: 'Reports to email', description: 'An email has the first 50 rows of its report at most, and a link to the rest.'}
        recipients: {type: array, items: {$ref: '#/components/schemas/MailAddress'}, title: 'Recipients of reports', description: 'At most 10 email addresses. Recipients see user names without signing in.', maxItems: 10}
    OfflineSettings:
      type: object
      additionalProperties: false
      properties:
        address: {type: [string, 'null'], title: 'Site URL for the QR code', description: 'Where phones reach the Self-Service site, such as https://pw.example.com. Computers put it into their QR code. Without it they use the URL of a node.'}
        computers: {$ref: '#/components/schemas/Names', title: 'Computer groups for offline reset', description: 'Groups in the domain of the storage container. Without any, offline reset is off. A local administrator of such a computer who sees a response code can use it to guess the password offline.', maxItems: 100}
    HistorySettings:
      type: object
      additionalProperties: false
      properties:
        database: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/HistoryDatabase'}]}
        retention_days: {type: integer, title: 'History retention in days', description: '1 to 3660. Older entries are permanently deleted, as are the records of users who were not found in the directory during that time. The dashboard shows a pending deletion.', maximum: 3660, minimum: 1}
    HistoryDatabase:
      type: object
      additionalProperties: false
      required: [address, name, password, user]
      properties:
        address: {type: string, description: 'HOST:PORT of the PostgreSQL server.'}
        authorities: {type: string, description: 'PEM certificates. Without any, those of the host.'}
        clear_text: {type: boolean, description: 'No TLS. Only a loopback address allows it.'}
        name: {type: string}
        password: {$ref: '#/components/schemas/Sealed'}
        user: {type: string}
    EnteredHistoryDatabase:
      type: object
      additionalProperties: false
      required: [address, name, password, user]
      properties:
        address: {type: string, description: 'HOST:PORT of the PostgreSQL server.'}
        authorities: {type: string, description: 'PEM certificates. Without any, those of the host.'}
        clear_text: {type: boolean, description: 'No TLS. Only a loopback address allows it.'}
        name: {type: string}
        password: {type: string, description: 'In clear. The node seals it.'}
        user: {type: string}
    HistoryMove:
      type: object
      additionalProperties: false
      required: [database]
      properties:
        abandon: {type: boolean, description: 'Continue without the entries that only the current database has.'}
        database: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/EnteredHistoryDatabase'}]}
    HistoryMoveStep:
      type: object
      additionalProperties: false
      required: [copied, done]
      properties:
        copied: {type: integer, minimum: 0}
        done: {type: boolean}
    HistoryErasure:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, description: 'A logon name, or a subject in 64 hexadecimal digits.', minLength: 1}
    HistoryErased:
      type: object
      additionalProperties: false
      required: [subject]
      properties:
        is_deleted: {type: boolean, description: 'Whether no connection shows the account.'}
        places: {type: array, items: {$ref: '#/components/schemas/PersonalDataPlace'}, description: 'What is held, or what remains after an erasure.'}
        subject: {type: string}
        warnings: {type: array, items: {type: string}}
    PersonalDataPlace:
      type: object
      additionalProperties: false
      required: [description, items, place, retention]
      properties:
        count: {type: integer, description: 'Missing if the realm cannot count there.', minimum: 0}
        description: {type: string}
        items: {type: array, items: {$ref: '#/components/schemas/PersonalDataItem'}}
        place: {type: string}
        retention: {type: string}
    PersonalDataItem:
      type: object
      additionalProperties: false
      required: [text]
      properties:
        at: {$ref: '#/components/schemas/Time'}
        text: {type: string}
    RetentionHold:
      type: object
      additionalProperties: false
      required: [days, until]
      description: 'An earlier and longer retention that still applies.'
      properties:
        days: {type: integer, minimum: 1}
        until: {$ref: '#/components/schemas/Time'}
    HistoryStatus:
      type: object
      additionalProperties: false
      required: [copied, database, embedded, last_record, retention_days]
      properties:
        copied: {type: integer, description: 'Entries that this node has copied from voters since it started.', minimum: 0}
        database: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/HistoryStore'}]}
        embedded: {$ref: '#/components/schemas/HistoryStore'}
        hold: {$ref: '#/components/schemas/RetentionHold'}
        last_record: {type: integer, minimum: 0}
        retention_days: {type: integer, minimum: 0}
    HistoryStore:
      type: object
      additionalProperties: false
      required: [extent, location, problem]
      properties:
        extent: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/HistoryExtent'}]}
        location: {type: string}
        problem: {type: [string, 'null']}
    HistoryExtent:
      type: object
      additionalProperties: false
      required: [entries, first, last, users]
      properties:
        entries: {type: integer, minimum: 0}
        first: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/RecordMark'}]}
        last: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/RecordMark'}]}
        users: {type: integer, minimum: 0}
    RecordMark:
      type: object
      additionalProperties: false
      required: [at, seq]
      properties:
        at: {$ref: '#/components/schemas/Time', description: 'Milliseconds since 1970.'}
        seq: {type: integer, minimum: 0}
    HistoryVerified:
      type: object
      additionalProperties: false
      required: [stores]
      properties:
        stores: {type: array, items: {$ref: '#/components/schemas/HistoryVerification'}}
    HistoryVerification:
      type: object
      additionalProperties: false
      required: [entries, faults, findings, location]
      properties:
        entries: {type: integer, minimum: 0}
        faults: {type: integer, minimum: 0}
        findings: {type: array, items: {$ref: '#/components/schemas/ChainFinding'}, maxItems: 100}
        location: {type: string}
    ChainFinding:
      type: object
      additionalProperties: false
      required: [kind, seq]
      properties:
        kind: {type: string, description: 'Only gap and changed are faults.', x-extensible-enum: [begun, expired, fork, gap, changed]}
        seq: {type: integer, minimum: 0}
    MirrorSettings:
      type: object
      additionalProperties: false
      required: [connection, container]
      description: 'Where the leader shows the realm to legacy clients.'
      properties:
        connection: {$ref: '#/components/schemas/Id', title: Domain, description: 'The domain that contains the storage container.'}
        container: {$ref: '#/components/schemas/Name', title: 'Storage container', description: 'Its distinguished name, such as CN=_QPMStorageContainer,CN=System,DC=corp,DC=example. Its parent must exist.'}
    Logon:
      type: object
      additionalProperties: false
      description: 'How users identify themselves on the Self-Service site.'
      properties:
        identifier: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/LogonIdentifier'}]}
        list_domains: {type: boolean, title: 'Show a list of domains', description: 'Anyone who opens the site sees the aliases of the domains. With only one domain there is no list.'}
        search: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/LogonSearch'}], title: 'Let users search for themselves by name or email address', description: 'Anyone who opens the Self-Service site can then find out who works here and their user names. A CAPTCHA comes before each search, and each search counts as a started workflow. A search shows only users whom a policy serves.'}
    LogonIdentifier:
      type: object
      additionalProperties: false
      required: [attribute, label]
      properties:
        attribute: {type: string, title: 'Logon attribute', description: 'Such as mail or employeeID, in place of the logon name, UPN or email address. Its value must be different for each user, and users must not be able to change it. Users who share a value are not found. Index the attribute in the directory.', examples: [employeeID]}
        label: {type: string, title: 'Label of this attribute', description: 'Users see it on the page, such as Personnel number.'}
    LogonSearch:
      type: object
      additionalProperties: false
      required: [most]
      properties:
        most: {type: integer, title: 'Maximum search results', description: '1 to 20. If more users match, the search shows none.', maximum: 20, minimum: 1}
        shown: {type: array, items: {type: string, x-extensible-enum: [department, title, company, office, city, mail]}, title: 'Details shown for each user', description: 'Besides the name.', uniqueItems: true}
    Looks:
      type: object
      additionalProperties: false
      description: 'How the pages look.'
      properties:
        accent: {$ref: '#/components/schemas/Accent'}
        dark_logo: {oneOf: [{type: 'null'}, {type: string, contentEncoding: base64}], title: 'Logo for dark pages', description: 'Optional. Use it if the logo is hard to see on a dark background.'}
        footer: {type: string, title: 'Footer text', description: 'At most 200 characters.', maxLength: 200}
        help: {type: string, title: 'Help URL', description: 'https://, http:// or mailto:. The link is not shown in the small window of a logon screen.', examples: ['https://help.corp.example/'], maxLength: 500}
        logo: {oneOf: [{type: 'null'}, {type: string, contentEncoding: base64}], title: Logo, description: 'PNG, JPEG or SVG, at most 200 KiB. Pages show it 32 pixels high.'}
        phone: {type: string, title: 'Helpdesk phone number', description: 'At most 40 characters.', maxLength: 40}
        product: {type: string, title: 'Product name', description: 'Leave empty for passquorum.', maxLength: 60}
    Accent:
      type: object
      additionalProperties: false
      description: 'The colour of links and buttons. It is refused where its contrast is below 4.5 to 1.'
      properties:
        dark: {$ref: '#/components/schemas/Colour', title: 'On dark pages', description: 'A light colour.'}
        light: {$ref: '#/components/schemas/Colour', title: 'On light pages', description: 'A dark colour.'}
    Webhook:
      type: object
      additionalProperties: false
      required: [events, id, name, secret, url]
      properties:
        authorities: {type: string, title: 'Trusted CAs', description: 'PEM certificates of the CAs that sign the server''s certificate. Leave empty to use those that the node''s operating system trusts.'}
        credential: {$ref: '#/components/schemas/Sealed', title: 'Authorization header or client secret', description: 'The whole value of the header, such as Splunk TOKEN. With a token URL, enter the client secret instead. Enter it again if you change the server in the address or the token URL.'}
        details: {$ref: '#/components/schemas/RecordDetails', title: 'Personal data to send'}
        events: {$ref: '#/components/schemas/EventGroups', title: 'Audit records to send'}
        format: {$ref: '#/components/schemas/RecordFormat', title: Format, description: 'The native format cannot be sent to a syslog server, and cannot include names or notes.'}
        id: {$ref: '#/components/schemas/Id'}
        line_feed: {type: boolean, title: 'End each syslog message with a line feed', description: 'For receivers that do not read the length before a message, such as a TCP input of Splunk.'}
        name: {type: string, title: Name, maxLength: 100}
        path: {$ref: '#/components/schemas/Sealed', description: 'Path and query of the address. You can leave it out.'}
        secret: {$ref: '#/components/schemas/Sealed', title: 'Signing secret', description: 'The receiver must know the same secret: whsec_ and 24 to 64 random bytes in base64. Syslog needs none.'}
        token_client: {type: string, title: 'OAuth client ID'}
        token_scope: {type: string, title: 'OAuth scope'}
        token_url: {type: [string, 'null'], title: 'Token URL', description: 'For receivers that need an OAuth token, such as Microsoft Sentinel. The token is requested with the client ID and secret.'}
        url: {$ref: '#/components/schemas/WebhookUrl', title: Address, description: 'It must start with https://, or with syslog+tls:// for a syslog server. Path and query may contain a token, so they are stored encrypted and shown as /(kept). Saving that leaves them unchanged.'}
    Factors:
      type: object
      additionalProperties: false
      description: 'The services behind factors, and how staff sign in.'
      properties:
        issuers: {type: array, items: {$ref: '#/components/schemas/Issuer'}, maxItems: 8}
        passkey_domain: {type: [string, 'null'], title: 'Passkey domain', description: 'The DNS domain that contains the host of every site URL, such as corp.example. Write an international name in its xn-- form. If empty, the host of the first site URL is used. Changing the domain makes all registered passkeys useless.'}
        providers: {type: array, items: {$ref: '#/components/schemas/Provider'}, maxItems: 8}
        radius: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Radius'}]}
        sites: {type: array, items: {type: string, pattern: '^https://'}, title: 'Site URLs', description: 'Where browsers reach the sites, such as https://reset.corp.example, with the path prefix if there is one. Passkeys work only there, and identity providers send users back there.', maxItems: 8}
        staff: {$ref: '#/components/schemas/StaffSignIn'}
    ServiceSecret: {type: [string, 'null'], description: 'Sealed in the configuration. `GET /api/v1/factors` leaves it out. `PUT /api/v1/factors` takes it unencrypted, with at most 4096 characters; there, leave it out to keep the one that is stored for this server, or send null for none.'}
    UserAttribute: {type: string, description: 'One of the attributes that custom activities may read.', examples: [sAMAccountName]}
    Radius:
      type: object
      additionalProperties: false
      required: [label, nas_identifier, servers, user_attribute]
      properties:
        fixed_passcode: {type: [string, 'null'], title: 'Push keyword', description: 'Sent instead of a token code, such as “push” for Duo. Users then press a button and type nothing.'}
        label: {type: string, title: 'Display name', maxLength: 100}
        nas_identifier: {type: string, title: 'NAS identifier', description: 'The name by which passquorum identifies itself to the RADIUS servers.', maxLength: 63}
        servers: {type: array, items: {$ref: '#/components/schemas/RadiusServer'}, maxItems: 8, minItems: 1}
        user_attribute: {$ref: '#/components/schemas/UserAttribute', title: 'User name attribute', description: 'The directory attribute that is sent to the RADIUS servers as User-Name. Usually sAMAccountName or userPrincipalName.'}
    RadiusServer:
      type: object
      additionalProperties: false
      required: [address, timeout]
      properties:
        accept_unsigned: {type: boolean, title: 'Accept answers without Message-Authenticator', description: 'An attacker on the network can forge such answers (Blast-RADIUS).'}
        address: {type: string, title: Address, description: 'Host and port, such as nps.corp.example:1812.'}
        pushes: {type: boolean, title: 'This server sends push notifications', description: 'Requests are not retried, and do not fail over to another server while this one has not answered.'}
        secret: {$ref: '#/components/schemas/ServiceSecret', title: 'Shared secret', description: 'Enter it again if you change the address.'}
        timeout: {$ref: '#/components/schemas/Span', title: Timeout, description: 'At most 45 seconds, or 120 for a server that sends push notifications. NPS needs 60 or more.'}
    Provider:
      type: object
      additionalProperties: false
      required: [channel, digits, label, life, name, start, timeout, user_attribute]
      description: '`start` sends the message or notification. `poll` asks whether the user has approved. `check` checks a code that the provider has made.'
      properties:
        allowed_prefixes: {type: array, items: {type: string}, title: 'Allowed phone number prefixes', description: 'Such as +49. If there are none, any number can get a message at your cost.'}
        authorities: {type: string, title: 'Trusted CAs', description: 'PEM certificates of the CAs that sign the server''s certificate. Leave empty to use those that the node''s operating system trusts.'}
        basic_authentication: {type: boolean, title: 'Send account and password by HTTP basic authentication'}
        channel: {type: string, title: 'Delivery channel', x-extensible-enum: [sms, call, push]}
        check: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/ProviderRequest'}]}
        country_code: {type: [integer, 'null'], title: 'Country code', description: 'For numbers that are written without one, such as 49.'}
        digits: {type: integer, title: 'Code length', description: '6 to 10.', maximum: 10, minimum: 6}
        label: {type: string, title: 'Display name', maxLength: 100}
        life: {$ref: '#/components/schemas/Span', title: 'Code or notification lifetime'}
        message: {type: string, title: Message, description: 'Replaces %MESSAGE% in the requests to the provider. Write %CODE% where the code belongs. If empty, users get a text in their language.'}
        name: {$ref: '#/components/schemas/Identifier', title: 'Short name', description: 'Policies refer to it by this name. Use lowercase letters, digits and underscores.'}
        number_format: {type: string, title: 'Phone number format', default: plus, description: 'The number replaces %TO% in the requests to the provider.', x-extensible-enum: [plus, plain, zeros, raw]}
        password: {$ref: '#/components/schemas/ServiceSecret', title: 'Password or key', description: 'Replaces %PASS% in the requests to the provider. Enter it again if you change the server of a request. Do not type the key itself into a request: other administrators and the history would show it.'}
        phone_attributes: {type: array, items: {$ref: '#/components/schemas/UserAttribute'}, title: 'Phone number attributes', description: 'In order of preference, such as mobile and otherMobile.'}
        poll: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/ProviderRequest'}]}
        registered_numbers: {type: boolean, title: 'Prefer the phone number that the user has registered', description: 'Without this, only a number in the directory counts, and only if the user cannot write it.'}
        sender_id: {type: string, title: Sender, description: 'Replaces %SENDERID% in the requests to the provider.'}
        start: {$ref: '#/components/schemas/ProviderRequest'}
        timeout: {$ref: '#/components/schemas/Span', title: Timeout, description: 'For each request; at most 20 seconds.'}
        token_scope: {type: string, title: 'OAuth scope'}
        token_url: {type: [string, 'null'], title: 'Token URL', description: 'For providers that need an OAuth token. Account and password are then the client ID and secret, and go only to this URL unless a request has %USER% or %PASS%.'}
        user: {type: string, title: 'Account at the provider', description: 'Replaces %USER% in the requests to the provider.'}
        user_attribute: {$ref: '#/components/schemas/UserAttribute', title: 'User ID attribute', description: 'The directory attribute whose value replaces %ACCOUNT% in the requests to the provider.'}
    ProviderRequest:
      type: object
      additionalProperties: false
      properties:
        accepted: {type: string, title: 'Success pattern', description: 'A regular expression. It must match the response when the message was sent, the user approved or the code is right.'}
        body: {type: string, title: Body}
        encoding: {type: string, title: 'Body format', default: form, description: 'It decides the content type, and how values are escaped.', x-extensible-enum: [form, json, xml, plain]}
        headers: {type: array, items: {type: string}, title: Headers, description: 'Each as Name: value.'}
        method: {type: string, title: Method, default: POST, x-extensible-enum: [POST, GET, PUT]}
        reference: {type: string, title: 'Reference ID pattern', description: 'A regular expression. Its first capture group replaces %REFERENCE% in later requests.'}
        refused: {type: string, title: 'Refusal pattern', description: 'A regular expression. It must match the response when the provider or the user refused.'}
        statuses: {type: array, items: {type: string}, title: 'Expected HTTP status codes', description: 'If empty, 200 to 299. Any other status is an error, and so is every redirect. Without a refusal pattern, a listed status of 400 or more means that the provider or the user refused.'}
        url: {type: string, title: Address, description: 'You can use placeholders such as %TO% in the path and query.'}
    Issuer:
      type: object
      additionalProperties: false
      required: [attribute, claim, client, label, name, url]
      properties:
        assurance_claim: {type: string, title: 'Authentication strength claim', default: acr, x-extensible-enum: [acr, amr, acrs]}
        assurance_values: {type: array, items: {type: string, maxLength: 128}, title: 'Required claim values', description: 'The ID token must have one of these values, such as mfa in the claim amr or c1 in the claim acrs. An authentication context in acrs proves nothing unless a Conditional Access policy demands MFA for it, for all users.'}
        attribute: {type: string, title: 'Matching directory attribute', description: 'The directory attribute that must have the claim''s value, such as userPrincipalName.'}
        authorities: {type: string, title: 'Trusted CAs', description: 'PEM certificates of the CAs that sign the server''s certificate. Leave empty to use those that the node''s operating system trusts.'}
        claim: {type: string, title: 'User claim', description: 'The claim in the ID token that identifies the user. Choose one that users cannot change at the provider.'}
        client: {type: string, title: 'Client ID', description: 'The ID under which you registered passquorum at the provider.'}
        groups: {type: array, items: {$ref: '#/components/schemas/ClaimedGroup'}, title: 'Group mapping', description: 'Maps a value of the groups claim to a directory group. Whoever signs in with that value gets the group''s roles.'}
        groups_claim: {type: [string, 'null'], title: 'Groups claim', description: 'The claim in the ID token that lists the user''s groups or roles. If empty, roles come from group membership in the directory.'}
        independent: {type: boolean, title: 'This provider is independent of the domain password', default: false, description: 'Select this only if the domain password alone cannot sign a user in at the provider. A password-only sign-in there then counts as a strong method.'}
        label: {type: string, title: 'Display name', maxLength: 100}
        name: {$ref: '#/components/schemas/Identifier', title: 'Short name', description: 'Policies refer to it by this name. Use lowercase letters, digits and underscores.'}
        scopes: {type: array, items: {type: string}, title: Scopes, description: 'In addition to openid, such as email.'}
        secret: {$ref: '#/components/schemas/ServiceSecret', title: 'Client secret', description: 'A public client has none. Enter it again if you change the issuer or the client ID.'}
        sign_in_only: {type: boolean, title: 'Use only for the sign-in of administrators and operators', default: false, description: 'The provider then does not count as a strong method for anybody.'}
        url: {type: string, title: Issuer, description: 'The provider''s URL, exactly as in the iss claim of its tokens. Its OpenID configuration is read from below this URL.', maxLength: 1000}
    ClaimedGroup:
      type: object
      additionalProperties: false
      required: [connection, group, value]
      properties:
        connection: {$ref: '#/components/schemas/Id'}
        group: {$ref: '#/components/schemas/Name'}
        value: {type: string}
    KerberosDomain:
      type: object
      additionalProperties: false
      required: [connection]
      properties:
        connection: {$ref: '#/components/schemas/Id'}
    StaffSignIn:
      type: object
      additionalProperties: false
      properties:
        bulk_approval: {type: boolean, title: 'A second administrator approves each bulk task', description: 'Two-person approval for the tasks of full administrators on the After a breach page. Tasks of responders always need an approval.'}
        emergency: {type: array, items: {$ref: '#/components/schemas/RoleScope'}, title: 'Emergency groups', description: 'Their members may always sign in with a password, also while the identity provider is unavailable.'}
        first_factor_needs_passcode: {type: boolean, deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
        fresh_for: {$ref: '#/components/schemas/Span', title: 'Require reauthentication after', description: '1 minute to 1 hour. An administrator whose last sign-in is older must sign in again before most changes. Changes to texts and appearance are among the exceptions.'}
        issuers: {type: array, items: {$ref: '#/components/schemas/Identifier'}, title: 'Sign-in at an identity provider'}
        kerberos: {type: array, items: {$ref: '#/components/schemas/KerberosDomain'}, title: 'Sign-in by Kerberos', description: 'The site''s SPN must be registered on the domain''s service account.'}
        max_token_days: {type: [integer, 'null'], title: 'Maximum lifetime of API tokens, in days', description: '1 to 3650. A token that is created without a lifetime gets this one. Existing tokens keep theirs.', maximum: 3650, minimum: 1}
        passcode_needs_password: {type: boolean, deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
        passkeys: {type: boolean, title: 'Sign-in with a passkey alone'}
        second_factor_roles: {type: array, items: {type: string, x-extensible-enum: [full, read-only, auditor, policy-administrator, helpdesk, responder]}, title: 'Second factor for administrators and operators'}
        second_factors: {type: array, items: {$ref: '#/components/schemas/Factor'}, title: 'Second factor', description: 'Administrators and operators who have no second factor register an app or a passkey at sign-in, with a temporary access code from an administrator.', maxItems: 8}
        single_sign_on_only: {type: boolean, title: 'Disable password sign-in', description: 'Members of the emergency groups can still use their password.'}
    WebhookUrl: {type: string, description: 'Over http:// only an address of the node''s own host. `syslog+tls://HOST:PORT` names a syslog server, whose secret is empty. You read `/(kept)` instead of path and query, which may contain a token and are sealed. If you send `/(kept)`, the stored path and query stay.', examples: ['https://siem.corp.example/in'], maxLength: 1000}
    RecordFormat: {type: string, default: native, description: 'Over HTTP, `ocsf-1.8` comes as a JSON array and `cef` as lines of text.', x-extensible-enum: [native, flat, 'ocsf-1.8', cef]}
    RecordDetails: {type: array, items: {type: string, x-extensible-enum: [person, operator, note]}, uniqueItems: true}
    EventGroups: {type: array, items: {type: string, x-extensible-enum: [sign-ins, accounts, lockouts, configuration, nodes, everything]}, minItems: 1, uniqueItems: true}
    Colour: {type: [string, 'null'], examples: ['#0f5c63'], pattern: '^#[0-9a-fA-F]{6}$'}
    DailyTime: {type: string, default: '03:00', description: 'A time of the day in UTC, at a fixed offset from it, or in a named time zone.', examples: ['03:00', '03:00+01:00', '03:00 Europe/Berlin']}
    Schedule: {type: string, description: 'Days of the week, a time as in `DailyTime`, or both; what is left out is every day, and the time of `daily_tasks`. The days are those of the clock that the time names. With `never` a task runs only when it is asked for.', examples: ['mon-fri 07:00', sun, '22:30+01:00', never]}
    MailAddress: {type: string, examples: ['alice@corp.example']}
    Mail:
      type: object
      additionalProperties: false
      required: [sender, sender_name, servers]
      properties:
        administrators: {type: array, items: {$ref: '#/components/schemas/MailAddress'}, title: Administrators, description: 'Notifications for administrators go to these addresses.'}
        language: {type: string, title: Language, description: 'The language of emails and pages for users whose own language is unknown or not offered, such as en or de.'}
        max_per_day: {type: [integer, 'null'], title: 'Server limit: emails per day', description: 'Invitations and other bulk email use at most four fifths of the limit. Exchange Online accepts 10,000.', maximum: 10000000, minimum: 1}
        max_per_minute: {type: [integer, 'null'], title: 'Server limit: emails per minute', description: 'A fifth of the limit is reserved for urgent emails, such as codes. Exchange Online accepts 30.', maximum: 10000000, minimum: 1}
        sender: {$ref: '#/components/schemas/MailAddress', title: Sender, description: 'The address that appears as the sender.'}
        sender_name: {type: string, title: 'Sender''s name', description: 'The name that appears next to the sender''s address.'}
        servers: {type: array, items: {$ref: '#/components/schemas/MailServer'}}
        texts: {type: array, items: {type: object, additionalProperties: false, required: [body, language, subject, template], properties: {body: {type: string}, language: {type: string}, subject: {type: string}, template: {type: string}}}}
    PolicyMail:
      type: object
      additionalProperties: false
      properties:
        logo: {oneOf: [{type: 'null'}, {type: string, contentEncoding: base64}], title: 'Logo in emails', description: 'PNG or JPEG, at most 200 KiB. Without it emails have the logo of the pages, unless that is an SVG.'}
        sender: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/MailAddress'}], title: Sender, description: 'If empty, the sender in the email settings applies. The mail servers must accept this address.'}
        sender_name: {type: [string, 'null'], title: 'Sender''s name', description: 'If empty, the name in the email settings applies.'}
        texts: {type: array, items: {type: object, additionalProperties: false, required: [body, language, subject, template], properties: {body: {type: string}, language: {type: string}, subject: {type: string}, template: {type: string}}}}
    MailServer:
      type: object
      additionalProperties: false
      required: [host]
      properties:
        authorities: {type: string, title: 'Trusted CAs', description: 'PEM certificates of the CAs that sign the server''s certificate. Leave empty to use those that the node''s operating system trusts.'}
        host: {type: string, title: Host, description: 'A host name or an IP address.'}
        login: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/MailLogin'}]}
        port: {type: integer, title: Port, description: 'Usually 25, 465 or 587.', maximum: 65535, minimum: 0}
        security: {type: string, title: Protection, description: 'With STARTTLS the realm sends nothing to a server that does not support it. Without protection, anyone on the network path can read and change emails.', x-extensible-enum: [starttls, tls, none]}
    MailLogin:
      type: object
      additionalProperties: false
      required: [password, user]
      properties:
        oauth: {$ref: '#/components/schemas/OauthClient'}
        password: {$ref: '#/components/schemas/Sealed', title: Password}
        user: {type: string, title: Account, description: 'If the server requires one.'}
    OauthClient:
      type: object
      additionalProperties: false
      required: [client, token_url]
      description: 'For a mail server that accepts only tokens. The password of the account is then the secret of this client.'
      properties:
        client: {type: string, title: 'Client ID', description: 'The ID of the application that you registered for this service.', maxLength: 255}
        scope: {type: string, title: Scope, default: 'https://outlook.office365.com/.default', description: 'Defaults to the scope of Exchange Online.', maxLength: 500}
        token_url: {type: string, title: 'Token URL', description: 'For servers that accept only OAuth tokens, such as Exchange Online: https://login.microsoftonline.com/TENANT/oauth2/v2.0/token. Enter the client secret as the account''s password.', examples: ['https://login.microsoftonline.com/TENANT/oauth2/v2.0/token'], maxLength: 1000}
    NewConnection:
      type: object
      additionalProperties: false
      required: [alias, endpoint]
      properties:
        alias: {type: string}
        endpoint: {oneOf: [{type: string, enum: [embedded]}, {type: object, additionalProperties: false, required: [ldaps], properties: {ldaps: {$ref: '#/components/schemas/NewLdaps'}}}]}
        former_profile_attribute: {type: [string, 'null'], description: 'Leave out to keep the current value. An empty value removes it.'}
        profile_attribute: {type: [string, 'null'], default: comment}
    NewLdaps:
      type: object
      additionalProperties: false
      required: [authorities, base, bind_name, servers]
      properties:
        authorities: {type: string}
        base: {$ref: '#/components/schemas/Name'}
        bind_name: {type: string}
        bind_password: {type: [string, 'null'], description: 'In clear; left out, the present one stays.'}
        client_certificate: {type: [string, 'null'], description: 'Leave out to keep the current value. An empty value removes it.'}
        disabled_filter: {type: [string, 'null'], description: 'Leave out to keep the current value. An empty value removes it.'}
        kind: {type: [string, 'null'], enum: [active-directory, openldap, '389', ad-lds, null]}
        passwords_only: {type: [boolean, 'null'], description: 'It serves only as a connected system, and no user comes from it.'}
        protected_groups: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Names'}], description: 'Leave out to keep the current entries. An empty list removes them.'}
        push_sites: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/PushSites'}], description: 'Leave out to keep the current entries. An empty list removes them.'}
        servers: {type: array, items: {type: string}}
        user_filter: {type: [string, 'null'], description: 'Leave out to keep the current value. An empty value removes it.'}
    NewAccount:
      type: object
      additionalProperties: false
      required: [bind_name, bind_password]
      properties:
        bind_name: {type: string}
        bind_password: {type: string}
    NewMail:
      type: object
      additionalProperties: false
      required: [sender, sender_name, servers]
      properties:
        administrators: {type: array, items: {$ref: '#/components/schemas/MailAddress'}}
        language: {type: string}
        max_per_day: {type: [integer, 'null'], maximum: 10000000, minimum: 1}
        max_per_minute: {type: [integer, 'null'], maximum: 10000000, minimum: 1}
        sender: {$ref: '#/components/schemas/MailAddress'}
        sender_name: {type: string}
        servers: {type: array, items: {type: object, additionalProperties: false, required: [host], properties: {authorities: {type: string}, host: {type: string}, login: {oneOf: [{type: 'null'}, {type: object, additionalProperties: false, required: [user], properties: {oauth: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/OauthClient'}]}, password: {type: [string, 'null']}, user: {type: string}}}]}, port: {type: integer, maximum: 65535, minimum: 0}, security: {type: string, enum: [starttls, tls, none]}}}}
    NewWebhook:
      type: object
      additionalProperties: false
      required: [events, name, url]
      properties:
        authorities: {type: string}
        credential: {type: [string, 'null'], description: 'Not encrypted: the value of the header `Authorization`, or with `token_url` the client''s secret. Leave out to keep the stored one; an empty one removes it.'}
        details: {$ref: '#/components/schemas/RecordDetails'}
        events: {$ref: '#/components/schemas/EventGroups'}
        format: {$ref: '#/components/schemas/RecordFormat'}
        line_feed: {type: boolean}
        name: {type: string, maxLength: 100, minLength: 1}
        secret: {type: [string, 'null'], description: 'Not encrypted: `whsec_` and 24 to 64 bytes in base64. Leave out to keep the secret that is stored for this webhook at this host.'}
        token_client: {type: string, maxLength: 255}
        token_scope: {type: string, maxLength: 500}
        token_url: {type: [string, 'null']}
        url: {$ref: '#/components/schemas/WebhookUrl'}
    Places:
      type: object
      additionalProperties: false
      description: 'Where to look. Without a place, all users whom the policies serve.'
      properties:
        below: {$ref: '#/components/schemas/Names'}
        containers: {$ref: '#/components/schemas/Names'}
        users: {type: array, items: {type: string}}
    SelfTest:
      type: object
      additionalProperties: false
      required: [account, ou, password]
      properties:
        account: {type: string, description: 'An account that may create and delete them there: DN, UPN or DOMAIN\name.'}
        controllers: {type: array, items: {type: string}, description: 'Which controllers of the connection to test. Without it, all.'}
        ou: {$ref: '#/components/schemas/Name', description: 'Where the users and groups are created.'}
        password: {type: string, description: 'It is used for this test and stored nowhere.', format: password}
    SelfTestLine: {oneOf: [{$ref: '#/components/schemas/LastProblem'}, {type: object, additionalProperties: false, required: [done], properties: {done: {type: boolean}, result: {$ref: '#/components/schemas/SelfTestCheck'}}}], description: 'The last line says `"done": true`. An answer without that line and without a problem is incomplete.'}
    SelfTestCheck:
      type: object
      additionalProperties: false
      required: [check, controller, expected, observed, outcome]
      properties:
        check: {type: string}
        controller: {type: string, description: 'Empty if the check is about no single controller.'}
        expected: {type: string}
        observed: {type: string}
        outcome: {type: string, x-extensible-enum: [passed, failed, skipped]}
    SelfTestResults:
      type: object
      additionalProperties: false
      required: [done]
      properties:
        done: {type: boolean}
        results: {type: array, items: {$ref: '#/components/schemas/SelfTestCheck'}}
    RightsReport:
      type: object
      additionalProperties: false
      required: [account, checks, dc, protected, users, warnings]
      properties:
        account: {type: string}
        checks: {type: array, items: {$ref: '#/components/schemas/RightCheck'}}
        dc: {type: string}
        protected: {$ref: '#/components/schemas/Names'}
        users: {type: integer, minimum: 0}
        warnings: {type: array, items: {type: string}}
    RightCheck:
      type: object
      additionalProperties: false
      required: [at, example, lacking, right, standing]
      properties:
        at: {$ref: '#/components/schemas/Name'}
        example: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Name'}]}
        lacking: {type: integer, minimum: 0}
        right: {oneOf: [{type: string, x-extensible-enum: [read-user, reset-password, change-users, read-password-settings, make-connection-point, write-connection-points, remove-connection-point, write-mirror, push-changes, push-passwords, read-password-policy, unexpire-password, change-password, apply-filters]}, {type: object, additionalProperties: false, required: [read], properties: {read: {type: string}}}, {type: object, additionalProperties: false, required: [write], properties: {write: {type: string}}}, {type: object, additionalProperties: false, required: [keep-profile], properties: {keep-profile: {type: string, description: 'An attribute that has to have room for a profile.'}}}]}
        standing: {type: string, x-extensible-enum: [held, missing, unknown]}
    Node:
      type: object
      additionalProperties: false
      required: [cluster_address, id, joined_at, leaving_since, name, removed_at, role, site_url]
      properties:
        cluster_address: {type: string}
        id: {$ref: '#/components/schemas/NodeId'}
        joined_at: {$ref: '#/components/schemas/Time'}
        leaving_since: {$ref: '#/components/schemas/TimeOrNone'}
        name: {type: string}
        removed_at: {$ref: '#/components/schemas/TimeOrNone'}
        role: {$ref: '#/components/schemas/Role'}
        site_url: {type: string}
        standby: {type: boolean, description: 'Present only on the standby.'}
        tie_breaker: {type: boolean}
        zone: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Zone'}]}
    NewNodeRole:
      type: object
      additionalProperties: false
      required: [role]
      properties:
        role: {$ref: '#/components/schemas/Role', description: 'A change to or from dmz-learner is refused.'}
    Place:
      type: object
      additionalProperties: false
      required: [cluster_address]
      properties:
        cluster_address: {type: string, examples: ['node2.example:7400']}
    Zone: {type: string, description: 'What can fail as a whole, such as a data centre. It is stored in lower case.', pattern: '^[!-~]{1,40}$'}
    NewZone:
      type: object
      additionalProperties: false
      required: [zone]
      properties:
        zone: {$ref: '#/components/schemas/Zone'}
    NewStandby:
      type: object
      additionalProperties: false
      required: [standby]
      properties:
        standby: {type: boolean}
    NewTieBreaker:
      type: object
      additionalProperties: false
      required: [tie_breaker]
      properties:
        tie_breaker: {type: boolean}
    ZoneLoss:
      type: object
      additionalProperties: false
      required: [silent_voters, stops_realm, survives, voters_without_zone]
      properties:
        silent_voters: {type: array, items: {$ref: '#/components/schemas/NodeId'}, description: 'They count as lost already.'}
        stops_realm: {type: array, items: {$ref: '#/components/schemas/Zone'}, description: 'The zones without which no majority answers.'}
        survives: {type: [boolean, 'null'], description: 'Whether a majority remains after the loss of any one zone. Null if unknown.'}
        voters_without_zone: {type: array, items: {$ref: '#/components/schemas/NodeId'}}
    NewSiteUrl:
      type: object
      additionalProperties: false
      required: [url]
      properties:
        url: {type: string, pattern: '^https://'}
    Transfer:
      type: object
      additionalProperties: false
      properties:
        to: {$ref: '#/components/schemas/NodeIdOrNone'}
    Leader:
      type: object
      additionalProperties: false
      required: [leader]
      properties:
        leader: {$ref: '#/components/schemas/NodeId'}
    Token:
      type: object
      additionalProperties: false
      required: [token]
      properties:
        token: {type: string, pattern: '^pq'}
    TokenRevocation:
      type: object
      additionalProperties: false
      properties:
        with_descendants: {type: boolean, default: false, description: 'Also revokes the tokens that it made, even if it is already revoked.'}
    TokenDescendants:
      type: object
      additionalProperties: false
      required: [descendants]
      properties:
        descendants: {type: array, items: {type: object, additionalProperties: false, required: [id, name], properties: {id: {$ref: '#/components/schemas/Id'}, name: {type: string}}}, description: 'The API tokens and unused join tokens that it made, directly or through others.'}
    ListedApiToken:
      type: object
      additionalProperties: false
      required: [expires_at, id, last_used_at, made_at, made_by, name, scopes]
      properties:
        creator_left: {type: boolean, description: 'Whether the account of its creator is disabled or missing.'}
        expires_at: {$ref: '#/components/schemas/TimeOrNone'}
        id: {$ref: '#/components/schemas/Id'}
        last_used_at: {$ref: '#/components/schemas/TimeOrNone', description: 'To within ten minutes.'}
        made_at: {$ref: '#/components/schemas/TimeOrNone'}
        made_by: {type: [string, 'null']}
        name: {type: string}
        scopes: {type: array, items: {$ref: '#/components/schemas/Scope'}}
    ListedJoinToken:
      type: object
      additionalProperties: false
      required: [expires_at, id, made_at, made_by, replaces, role, used_by]
      properties:
        expires_at: {$ref: '#/components/schemas/Time'}
        id: {$ref: '#/components/schemas/Id'}
        made_at: {$ref: '#/components/schemas/TimeOrNone'}
        made_by: {type: [string, 'null']}
        replaces: {$ref: '#/components/schemas/NodeIdOrNone'}
        role: {$ref: '#/components/schemas/Role'}
        used_by: {$ref: '#/components/schemas/NodeIdOrNone'}
    NewJoinToken:
      type: object
      additionalProperties: false
      required: [life_seconds]
      description: 'Either a role, or the node whose place the new one takes.'
      properties:
        life_seconds: {type: integer, maximum: 604800, minimum: 60}
        replaces: {$ref: '#/components/schemas/NodeIdOrNone'}
        role: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Role'}]}
    NewApiToken:
      type: object
      additionalProperties: false
      required: [name, scopes]
      properties:
        life_seconds: {type: [integer, 'null'], description: 'Left out, it has no end.', maximum: 315360000, minimum: 60}
        name: {type: string, maxLength: 100, minLength: 1}
        scopes: {type: array, items: {$ref: '#/components/schemas/Scope'}, minItems: 1}
    JoinRequest:
      type: object
      additionalProperties: false
      required: [csr, node, token]
      properties:
        csr: {type: string, description: 'PKCS #10 in PEM.'}
        dmz_only: {type: boolean, description: 'Refuses a token for another role than dmz-learner before it is used.'}
        node: {type: object, required: [cluster_address, name, site_url, wrap_key], properties: {cluster_address: {type: string}, name: {type: string}, site_url: {type: string}, wrap_key: {$ref: '#/components/schemas/Hash'}}}
        token: {type: string}
        zone: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Zone'}]}
    JoinGrant:
      type: object
      additionalProperties: false
      required: [authority, certificate, node, realm, role]
      properties:
        authority: {type: string}
        certificate: {type: string}
        node: {$ref: '#/components/schemas/NodeId'}
        realm: {$ref: '#/components/schemas/Id'}
        role: {$ref: '#/components/schemas/Role'}
    BackupRequest:
      type: object
      additionalProperties: false
      required: [recipient]
      properties:
        history: {type: [boolean, 'null'], description: 'Include the history. It is on if you leave it out.'}
        recipient: {type: string, description: 'As `passquorum backup keygen` prints it.', pattern: '^pqr1[.]'}
    Recipient:
      type: object
      additionalProperties: false
      required: [recipient]
      properties:
        recipient: {type: string, description: 'As `passquorum backup keygen` prints it.', pattern: '^pqr1[.]'}
    Keys:
      type: object
      additionalProperties: false
      required: [due, next, older, sealing, since, uses]
      properties:
        ca: {type: object, additionalProperties: false, required: [certificates, phase, stolen, waiting_for], properties: {certificates: {type: array, items: {type: string}, description: 'The trusted CAs in PEM. The first one signs.'}, phase: {type: string, x-extensible-enum: [idle, data-key, trust, operator, renewal]}, stolen: {type: boolean}, waiting_for: {type: array, items: {$ref: '#/components/schemas/NodeId'}}}}
        due: {type: boolean}
        next: {oneOf: [{type: 'null'}, {type: object, additionalProperties: false, required: [generation, held_by, since], properties: {generation: {type: integer, minimum: 0}, held_by: {type: array, items: {$ref: '#/components/schemas/NodeId'}}, since: {$ref: '#/components/schemas/Time'}}}]}
        older: {type: array, items: {type: object, additionalProperties: false, required: [generation, until], properties: {generation: {type: integer, minimum: 0}, until: {$ref: '#/components/schemas/Time'}}}}
        sealing: {type: integer, minimum: 0}
        since: {$ref: '#/components/schemas/Time'}
        uses: {type: object, additionalProperties: {type: object, additionalProperties: false, required: [audit, to_reseal], properties: {audit: {type: integer, minimum: 0}, to_reseal: {type: integer, minimum: 0}}}, propertyNames: {pattern: '^[0-9]+$'}}
    CaStep: {oneOf: [{$ref: '#/components/schemas/FirstCaStep'}, {$ref: '#/components/schemas/LaterCaStep'}]}
    FirstCaStep:
      type: object
      additionalProperties: false
      required: [action]
      properties:
        action: {type: string, enum: [begin]}
        authority: {oneOf: [{type: 'null'}, {type: object, additionalProperties: false, required: [certificate, key], properties: {certificate: {type: string}, key: {type: string}}}]}
        stolen: {type: boolean}
    LaterCaStep:
      type: object
      additionalProperties: false
      required: [action]
      properties:
        action: {type: string, enum: [continue, cancel]}
    Generation:
      type: object
      additionalProperties: false
      required: [generation]
      properties:
        generation: {type: integer, minimum: 0}
    CertificateEnd:
      type: object
      additionalProperties: false
      required: [ends_at]
      properties:
        ends_at: {$ref: '#/components/schemas/Time'}
    FinaliseRequest:
      type: object
      additionalProperties: false
      properties:
        accept_outside: {type: boolean, default: false, description: 'Goes on although recent visitors then count as outside the company network.'}
        dry_run: {type: boolean, default: false, description: 'Shows the changes, and makes none.'}
    Level:
      type: object
      additionalProperties: false
      required: [level]
      properties:
        differences: {type: array, items: {$ref: '#/components/schemas/ObjectDifference'}}
        level: {type: integer, minimum: 1}
        notes: {type: array, items: {type: string}, description: 'What the realm keeps allowing, and which safeguards stay off.'}
        outside: {type: array, items: {type: string}, description: 'The recent visitors who then count as outside, with the setting that keeps them inside.'}
        protected_accounts: {type: array, items: {type: string}, description: 'The protected accounts that keep self-service.'}
        revision: {type: integer, description: 'The revision in force.', minimum: 0}
    UpgradeStatus:
      type: object
      additionalProperties: false
      required: [level, nodes, supported]
      properties:
        level: {type: integer, minimum: 1}
        nodes: {type: array, items: {type: object, additionalProperties: false, required: [name, node, role, supports], properties: {name: {type: string}, node: {$ref: '#/components/schemas/NodeId'}, role: {$ref: '#/components/schemas/Role'}, supports: {oneOf: [{type: object, additionalProperties: false, required: [answer, level, version], properties: {answer: {const: known}, level: {type: integer}, version: {type: string}}}, {type: object, additionalProperties: false, required: [answer], properties: {answer: {enum: [knows_no_levels, silent]}}}]}}}}
        supported: {type: integer, minimum: 1}
    Renames: {type: object, additionalProperties: {type: string}}
    AdoptRequest:
      type: object
      additionalProperties: false
      properties:
        all: {type: boolean, description: 'Adopt the namesakes of all deleted objects. Give either this or `dn`.'}
        dn: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Name'}], description: 'The name as the configuration has it.', minLength: 1}
        force: {type: boolean, description: 'Adopt `dn` although the original still exists.'}
    AdoptResponse:
      type: object
      additionalProperties: false
      required: [adopted, effects]
      properties:
        adopted: {$ref: '#/components/schemas/Names'}
        effects: {type: array, items: {type: string}}
    Which:
      type: object
      additionalProperties: false
      required: [dn]
      properties:
        dn: {$ref: '#/components/schemas/Name', minLength: 1}
    Points:
      type: object
      additionalProperties: false
      required: [points, unread]
      properties:
        points: {type: array, items: {$ref: '#/components/schemas/Point'}}
        unread: {type: array, items: {type: object, additionalProperties: false, required: [domain, error], properties: {domain: {type: string}, error: {type: string}}}}
    Point:
      type: object
      additionalProperties: false
      required: [age, dn, domain, owner, stamp, urls, verdict, version]
      properties:
        age: {type: [integer, 'null'], description: 'Seconds.', minimum: 0}
        dn: {$ref: '#/components/schemas/Name'}
        domain: {type: string}
        owner: {type: object, additionalProperties: false, required: [kind], properties: {kind: {type: string, x-extensible-enum: [node, other-realm, foreign]}, node: {$ref: '#/components/schemas/NodeId'}, realm: {$ref: '#/components/schemas/Id'}}}
        stamp: {type: [string, 'null']}
        urls: {type: array, items: {type: string}}
        verdict: {type: string, x-extensible-enum: [kept, stale, left, foreign-fresh, foreign-stale]}
        version: {type: [string, 'null']}
    Mirror:
      type: object
      additionalProperties: false
      required: [advice, container, domain, error, fence, sections, 'true']
      properties:
        advice: {type: [string, 'null']}
        container: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Name'}]}
        domain: {type: [string, 'null']}
        error: {type: [string, 'null']}
        fence: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Fence'}]}
        sections: {type: array, items: {type: object, additionalProperties: false, required: [bytes, section], properties: {bytes: {type: integer, minimum: 0}, section: {type: string}}}}
        'true': {type: boolean, description: 'Whether it shows the realm as this node knows it.'}
    OfflineStatus:
      type: object
      additionalProperties: false
      required: [answered, closed_until, is_on, keys]
      properties:
        answered: {type: integer, description: 'How many challenges were answered with these keys.', minimum: 0}
        closed_until: {$ref: '#/components/schemas/TimeOrNone', description: 'Until when a restored realm answers no challenge.'}
        is_on: {type: boolean}
        keys: {type: array, items: {type: object, additionalProperties: false, required: [fingerprint, made], properties: {fingerprint: {type: string}, made: {$ref: '#/components/schemas/Time'}}}, description: 'The oldest first. The realm offers the last one.'}
    OfflineKeyMade:
      type: object
      additionalProperties: false
      required: [fingerprint]
      properties:
        fingerprint: {type: string}
    Computers:
      type: object
      additionalProperties: false
      required: [computers]
      properties:
        computers: {type: array, items: {$ref: '#/components/schemas/Computer'}}
    Computer:
      type: object
      additionalProperties: false
      required: [client, guid, key_made, name, readiness, realm_key, seen]
      properties:
        client: {type: string, description: 'This and the two times are what the computer says of itself.'}
        guid: {$ref: '#/components/schemas/Id'}
        key_made: {$ref: '#/components/schemas/Time'}
        name: {type: string}
        readiness: {type: string, description: 'Only the first two get a response.', x-extensible-enum: [ready, older-key, unknown-key, not-in-groups, disabled, revoked]}
        realm_key: {type: string, description: 'The fingerprint of the key of the realm that it uses.'}
        seen: {$ref: '#/components/schemas/Time'}
    Revocation:
      type: object
      additionalProperties: false
      required: [name, revoked]
      properties:
        name: {type: string, minLength: 1}
        revoked: {type: boolean}
    TestMail:
      type: object
      additionalProperties: false
      required: [to]
      properties:
        to: {$ref: '#/components/schemas/MailAddress'}
    QueuedMail:
      type: object
      additionalProperties: false
      required: [mail]
      properties:
        mail: {$ref: '#/components/schemas/Id'}
    DailyTaskName: {type: string, x-extensible-enum: [registration, password-expiry, statistics, leavers, password-age, reports]}
    LeaverConfirmation:
      type: object
      additionalProperties: false
      required: [id]
      properties:
        id: {type: string}
    LeaverList:
      type: object
      additionalProperties: false
      required: [accounts, id]
      properties:
        accounts: {type: array, items: {type: object, additionalProperties: false, required: [name, since, status, subject], properties: {member_of: {$ref: '#/components/schemas/Names', description: 'The groups and OUs of leavers that the account is in.'}, name: {type: [string, 'null']}, since: {$ref: '#/components/schemas/Time'}, status: {type: string, description: '`enabled`: it has expired or no policy serves it, or it is back since the last run. `unknown`: a directory is slow or down; ask again.', x-extensible-enum: [disabled, missing, enabled, unknown]}, subject: {type: string}}}}
        id: {type: string, description: 'Changes with the accounts.'}
    AskedTask:
      type: object
      additionalProperties: false
      required: [task]
      properties:
        accept_losses: {type: boolean, description: 'With `statistics`: accepts that the users of the finding `users-lost` can no longer reset.'}
        domain: {type: [string, 'null'], description: 'The alias of one domain; left out, all.'}
        task: {$ref: '#/components/schemas/DailyTaskName'}
    DailyTasks:
      type: object
      additionalProperties: false
      required: [daily_at, statistics, tasks]
      properties:
        daily_at: {$ref: '#/components/schemas/DailyTime'}
        statistics: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/UserStatistics'}]}
        tasks: {type: array, items: {type: object, additionalProperties: false, required: [asked, next, run, task], properties: {asked: {type: boolean, description: 'Whether it is to run at once.'}, domain: {type: string, description: 'The alias of its domain.'}, next: {$ref: '#/components/schemas/TimeOrNone', description: 'When it begins by itself the next time, if it is to.'}, run: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/TaskRun'}], description: 'The present run or the last one.'}, task: {$ref: '#/components/schemas/DailyTaskName'}}}}
    TaskRun:
      type: object
      additionalProperties: false
      required: [begun_at, ended_at, failed, number, people, without_address]
      properties:
        begun_at: {$ref: '#/components/schemas/Time'}
        ended_at: {$ref: '#/components/schemas/TimeOrNone'}
        failed: {type: integer, minimum: 0}
        note: {type: string, description: 'Why it skipped users or did nothing.'}
        number: {type: integer, minimum: 0}
        people: {type: integer, description: 'Who was written to or counted.', minimum: 0}
        trouble: {type: string, description: 'Why it cannot go on now.'}
        without_address: {type: integer, minimum: 0}
    UserStatistics:
      type: object
      additionalProperties: false
      required: [counted_at, left_out, policies, unserved, users]
      properties:
        counted_at: {$ref: '#/components/schemas/Time'}
        left_out: {type: array, items: {type: string}, description: 'Domains that could not be asked, or not to the end.'}
        policies: {type: array, items: {$ref: '#/components/schemas/CountedPolicy'}}
        unserved: {type: integer, minimum: 0}
        users: {type: integer, minimum: 0}
    CountedPolicy:
      type: object
      additionalProperties: false
      required: [id, locked, must_update, name, registered, users]
      properties:
        can_reset: {type: integer, description: 'Able to pass the policy''s Forgot My Password.', minimum: 0}
        gone: {$ref: '#/components/schemas/Names', description: 'Groups and OUs that the policy names and its domains do not have.', minItems: 1}
        id: {$ref: '#/components/schemas/Id'}
        inside_only: {type: integer, description: 'Registered users who need another method to reset from outside.', minimum: 0}
        locked: {type: integer, description: 'Locked out by wrong answers.', minimum: 0}
        must_update: {type: integer, description: 'Registered by what the policy asked before.', minimum: 0}
        name: {type: string}
        registered: {type: integer, minimum: 0}
        users: {type: integer, minimum: 0}
    Outbox:
      type: object
      additionalProperties: false
      required: [count, mails]
      properties:
        count: {type: object, additionalProperties: false, required: [bytes, closed, waiting], properties: {bytes: {type: integer, minimum: 0}, closed: {type: integer, minimum: 0}, waiting: {type: integer, minimum: 0}}}
        mails: {type: array, items: {oneOf: [{$ref: '#/components/schemas/WaitingMail'}, {$ref: '#/components/schemas/ClosedMail'}]}}
    WaitingMail:
      type: object
      additionalProperties: false
      required: [attempts, id, next_attempt, not_after, queued_at, set_aside, state, trouble]
      properties:
        attempts: {type: integer, minimum: 0}
        id: {$ref: '#/components/schemas/Id'}
        next_attempt: {$ref: '#/components/schemas/TimeOrNone'}
        not_after: {$ref: '#/components/schemas/Time'}
        queued_at: {$ref: '#/components/schemas/Time'}
        set_aside: {type: boolean, description: 'Whether it is not tried any more until it is released.'}
        state: {type: string, enum: [waiting]}
        trouble: {oneOf: [{type: 'null'}, {type: string, x-extensible-enum: [unreachable, untrusted, silent, broken, unanswered, handover, account, no-token, unsendable]}, {type: object, additionalProperties: false, required: [put-off], properties: {put-off: {type: integer, minimum: 0}}}, {type: object, additionalProperties: false, required: [relay], properties: {relay: {type: integer, minimum: 0}}}], description: 'Why the last attempt came to nothing.'}
    ClosedMail:
      type: object
      additionalProperties: false
      required: [at, attempts, id, not_after, queued_at, result, state]
      properties:
        at: {$ref: '#/components/schemas/Time'}
        attempts: {type: integer, minimum: 0}
        id: {$ref: '#/components/schemas/Id'}
        not_after: {$ref: '#/components/schemas/Time'}
        queued_at: {$ref: '#/components/schemas/Time'}
        result: {oneOf: [{type: string, x-extensible-enum: [sent, expired]}, {type: object, additionalProperties: false, required: [refused], properties: {refused: {type: object, additionalProperties: false, required: [code], properties: {code: {type: integer, minimum: 0}}}}}]}
        state: {type: string, enum: [closed]}
    WebhookStanding:
      type: object
      additionalProperties: false
      required: [delivered_at, failure, id, name, waiting]
      properties:
        delivered_at: {$ref: '#/components/schemas/TimeOrNone'}
        failure: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/WebhookFailure'}]}
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        waiting: {type: integer, description: 'Audit records that the receiver gets.', minimum: 0}
    WebhookFailure:
      type: object
      additionalProperties: false
      required: [fault, over_at, since]
      description: 'The last time in which it took nothing; `over_at` is null while it lasts.'
      properties:
        fault: {oneOf: [{type: string, x-extensible-enum: [unreachable, untrusted, silent, broken, unusable, set-aside, unconfirmed, no-token]}, {type: object, additionalProperties: false, required: [answered], properties: {answered: {type: integer, minimum: 0}}}]}
        over_at: {$ref: '#/components/schemas/TimeOrNone'}
        since: {$ref: '#/components/schemas/Time'}
    WebhookMessage:
      type: object
      additionalProperties: false
      required: [missed, records]
      properties:
        missed: {type: integer, description: 'How many records before these the realm does not hold any more, whether they were wanted or not.', minimum: 0}
        records: {type: array, items: {oneOf: [{$ref: '#/components/schemas/AuditRecord'}, {$ref: '#/components/schemas/FlatRecord'}]}, maxItems: 101}
    ReportName: {type: string, x-extensible-enum: [policies, served-users, must-register, registrations, user-actions, helpdesk-actions, operators, most-locked, most-helped, expiring-passwords, resets, user-methods, audit, staff]}
    ReportList:
      type: object
      additionalProperties: false
      required: [actions, reports]
      properties:
        actions: {type: array, items: {type: string}}
        reports: {type: array, items: {type: object, additionalProperties: false, required: [about, has_actions, has_period, name, title], properties: {title: {type: string}, about: {type: string}, has_actions: {type: boolean}, has_period: {type: boolean}, name: {$ref: '#/components/schemas/ReportName'}}}}
    ReportRequest:
      type: object
      additionalProperties: false
      required: [report]
      properties:
        action: {type: [string, 'null'], description: 'One of the actions that listReports names.'}
        domain: {type: [string, 'null'], description: 'The alias or the id of a domain connection.'}
        file: {type: [string, 'null'], description: 'A file instead of JSON.', enum: [csv, xlsx, null]}
        fresh: {type: boolean, description: 'For runReport. Reads the directory again first.'}
        from: {type: [string, 'null'], description: 'The first day, such as 2027-03-01. By default a period has 30 days.'}
        name: {type: [string, 'null'], description: 'One user or operator.'}
        only_held: {type: boolean, description: 'For remindUsers with must-register. Selects only users whose invitation is held.'}
        policy: {type: [string, 'null'], description: 'The name or the id of a policy.'}
        report: {$ref: '#/components/schemas/ReportName'}
        restart_period: {type: boolean, description: 'For remindUsers with must-register. Restarts the registration period of these users. Needs no mail server.'}
        to: {type: [string, 'null'], description: 'The last day.'}
        unit: {type: [string, 'null'], description: 'The short or distinguished name of an OU.'}
        words: {type: [string, 'null'], description: 'Words that the column Detail must all contain. Refused if the report has no such column or masks names.'}
    ReportTable:
      type: object
      additionalProperties: false
      required: [columns, report, rows, title, warnings]
      properties:
        columns: {type: array, items: {type: string}, description: 'The headers of the CSV file.'}
        listed_at: {$ref: '#/components/schemas/Time', description: 'When its users were read from the directories, in milliseconds since 1970.', format: int64}
        report: {$ref: '#/components/schemas/ReportName'}
        rows: {type: array, items: {type: array, items: {type: [string, integer]}}}
        title: {type: string}
        warnings: {type: array, items: {type: string}}
    Asked:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, description: 'A logon name, a UPN, a mail address or DOMAIN\name.', minLength: 1}
    Explained: {oneOf: [{type: object, additionalProperties: false, required: [found], properties: {found: {type: string, enum: [nobody, several]}}}, {type: object, additionalProperties: false, required: [dn, domain, found, policies, verdict], properties: {account_locked: {type: boolean, description: 'Whether the domain has locked the account.'}, dn: {$ref: '#/components/schemas/Name'}, domain: {type: string}, found: {type: string, enum: [one]}, policies: {type: array, items: {$ref: '#/components/schemas/Decided'}}, standing: {$ref: '#/components/schemas/UserStanding'}, verdict: {$ref: '#/components/schemas/ResetVerdict'}}}]}
    UserStanding:
      type: object
      additionalProperties: false
      required: [access_account, claimed_groups, protected, staff, text]
      properties:
        access_account: {type: boolean}
        claimed_groups: {$ref: '#/components/schemas/Names', description: 'The groups that the realm remembers from the claim of an identity provider.'}
        protected: {type: boolean}
        staff: {type: boolean}
        text: {type: string}
    ResetVerdict:
      type: object
      additionalProperties: false
      required: [can_reset, text]
      properties:
        can_reset: {type: boolean, description: 'Whether the user can reset their own password now. Scripts in a workflow are not considered.'}
        can_reset_outside: {type: boolean, description: 'The same from outside. Equal to `can_reset` in a realm where nobody is outside.'}
        invitation: {type: string, description: 'The recorded invitation and the deadline of a user who lacks a method.'}
        obstacle: {type: string, x-extensible-enum: [no-policy, not-offered, disabled, expired, password-managed, not-delegated, smart-card, staff, no-notification, locked, not-registered, too-few-methods]}
        text: {type: string}
    Decided:
      type: object
      additionalProperties: false
      required: [decision, id, name, serves, why]
      properties:
        decision: {oneOf: [{type: string, x-extensible-enum: [not_named]}, {type: object, additionalProperties: false, required: [allowed], properties: {allowed: {$ref: '#/components/schemas/ScopePart'}}}, {type: object, additionalProperties: false, required: [denied], properties: {denied: {$ref: '#/components/schemas/ScopePart'}}}, {type: object, additionalProperties: false, required: [undecided], properties: {undecided: {$ref: '#/components/schemas/ScopePart'}}}, {type: object, additionalProperties: false, required: [protected], properties: {protected: {$ref: '#/components/schemas/ScopePart'}}}]}
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        serves: {type: boolean}
        why: {type: string}
    ScopePart:
      type: object
      additionalProperties: false
      maxProperties: 1
      minProperties: 1
      properties:
        group: {$ref: '#/components/schemas/Name'}
        ou: {$ref: '#/components/schemas/Name'}
    Migration:
      type: object
      additionalProperties: false
      required: [domain]
      properties:
        accept_rewritten: {type: boolean, default: false}
        domain: {type: string, description: 'The alias of the connection.'}
        dry_run: {type: boolean, default: false}
    Unregistration:
      type: object
      additionalProperties: false
      required: [domain, who]
      properties:
        domain: {type: string}
        dry_run: {type: boolean, default: false}
        unreadable: {type: boolean, default: false}
        who: {type: object, additionalProperties: false, maxProperties: 1, minProperties: 1, properties: {below: {$ref: '#/components/schemas/Name'}, group: {$ref: '#/components/schemas/Name'}, users: {type: array, items: {type: string}}}}
    Import:
      type: object
      additionalProperties: false
      required: [people]
      properties:
        dry_run: {type: boolean, default: false}
        people: {type: array, items: {type: object, additionalProperties: false, required: [answers, user], properties: {answers: {type: array, items: {type: object, additionalProperties: false, required: [answer, question], properties: {answer: {type: string}, question: {type: string}}}}, user: {type: string}}}}
        replace: {type: boolean, default: false}
    LastProblem:
      type: object
      additionalProperties: false
      required: [problem]
      description: 'The last line of a task that could not go on.'
      properties:
        problem: {type: object, additionalProperties: false, required: [code, detail, remedy], properties: {code: {type: string}, detail: {type: string}, remedy: {type: string}}}
    ProgressLine: {oneOf: [{$ref: '#/components/schemas/LastProblem'}, {$ref: '#/components/schemas/TaskProgress'}], description: 'Progress of the task. The last line says `"done": true`. An answer without that line and without a problem is incomplete.'}
    TaskProgress:
      type: object
      additionalProperties: false
      required: [changed, done, failed, seen, unchanged]
      properties:
        changed: {type: integer, minimum: 0}
        done: {type: boolean}
        failed: {type: integer, minimum: 0}
        of: {type: integer, minimum: 0}
        problems: {type: array, items: {type: object, additionalProperties: false, required: [code, user, why], properties: {code: {type: string}, user: {type: string}, why: {type: string}}}}
        seen: {type: integer, minimum: 0}
        unchanged: {type: integer, minimum: 0}
        warnings: {type: array, items: {type: string}, description: 'Imported answers that may be damaged or easy to guess.'}
    UserCredential:
      type: object
      additionalProperties: false
      required: [added, id, kind, last_used, name]
      properties:
        added: {$ref: '#/components/schemas/Time'}
        codes_left: {type: integer, minimum: 0}
        id: {$ref: '#/components/schemas/Id'}
        is_suspended: {type: boolean, description: 'Present while an objection suspends it.'}
        kind: {type: string, x-extensible-enum: [app, passkey, phone, recovery-codes, private-address]}
        last_used: {$ref: '#/components/schemas/TimeOrNone'}
        name: {type: string, description: 'What the user called it, or the masked number. May be empty.'}
    UserMethods:
      type: object
      additionalProperties: false
      required: [credentials, user]
      properties:
        credentials: {type: array, items: {$ref: '#/components/schemas/UserCredential'}}
        disputed_methods: {type: array, items: {type: string}, description: 'The suspended methods that are not credentials, such as `private-address` or `recorded-contact`, or those that this call has removed or cleared.'}
        has_open_objection: {type: boolean, description: 'Present in a list while an objection is open.'}
        recorded_contact: {$ref: '#/components/schemas/RecordedContact'}
        user: {type: string}
    RecordedContact:
      type: object
      additionalProperties: false
      required: [contact, is_suspended, serves_from]
      description: 'Present in a list if the user has a recorded contact, or it is suspended.'
      properties:
        contact: {type: [string, 'null'], description: 'Masked. Null after its removal.'}
        is_suspended: {type: boolean}
        serves_from: {$ref: '#/components/schemas/TimeOrNone', description: 'Null until its notice is queued.'}
    ContactImport:
      type: object
      additionalProperties: false
      required: [rows]
      examples: [{dry_run: true, rows: [{contact: 'alice@home.example', name: alice}]}]
      properties:
        dry_run: {type: boolean, description: 'Records nothing, and returns what would change.'}
        rows: {type: array, items: {$ref: '#/components/schemas/ContactRow'}, maxItems: 100000}
    ContactRow:
      type: object
      additionalProperties: false
      required: [contact]
      description: 'It names its user by at least one of `name`, `work_address` and `employee_number`. A text of more than 400 bytes is a problem of the row.'
      properties:
        contact: {type: string, description: 'A private email address or phone number. An empty one removes the user''s contact.'}
        employee_number: {type: [string, 'null'], description: 'The user''s `employeeID` or `employeeNumber`. Leading zeros do not matter.'}
        line: {type: [integer, 'null'], description: 'How the answer names this row. By default its place in the list, from 1.', minimum: 0}
        name: {type: [string, 'null'], description: 'Logon name, user principal name or email address. Without the other two it can be a display name.'}
        work_address: {type: [string, 'null'], description: 'The user''s `mail` or `userPrincipalName`.'}
    DirectoryRights:
      type: object
      additionalProperties: false
      required: [checked_at, holders, operator_reach, unknown, usual_holders]
      properties:
        checked_at: {$ref: '#/components/schemas/TimeOrNone', description: 'In milliseconds since 1970. Null while the first check is under way; nothing is known then.'}
        holders: {type: array, items: {$ref: '#/components/schemas/RightHolder'}}
        operator_reach: {type: object, additionalProperties: {type: integer, minimum: 0}, description: 'By the id of a policy, how many of its users an operator can take over.'}
        unknown: {type: array, items: {type: string}, description: 'What could not be read, in whole sentences.'}
        usual_holders: {type: array, items: {type: string}, description: 'SYSTEM, built-in groups, the service account, and users on their own accounts.'}
    RightHolder:
      type: object
      additionalProperties: false
      required: [accounts, everybody, name, operators, ou, remedy, rights, single_users, users]
      properties:
        accounts: {$ref: '#/components/schemas/Names', description: 'The members whom nothing denies them.'}
        everybody: {type: boolean, description: 'Every account of the domain is a member.'}
        name: {type: string, description: 'The DN of a group or account, or else its name or SID.'}
        operators: {$ref: '#/components/schemas/Names'}
        ou: {$ref: '#/components/schemas/Name'}
        remedy: {type: string}
        rights: {type: array, items: {oneOf: [{type: string, x-extensible-enum: [full-control, reset-password, modify-permissions, modify-owner, owner]}, {type: object, additionalProperties: false, required: [write], properties: {write: {type: string, description: 'An attribute.'}}}]}}
        single_users: {type: array, items: {type: string}, description: 'The users in that OU on whose own entries the rights are granted. Empty if they are granted on the OU.'}
        users: {type: integer, description: 'The served users on whom they work.', minimum: 0}
    ContactImportReport:
      type: object
      additionalProperties: false
      required: [changes, problems, unchanged]
      properties:
        changes: {type: array, items: {$ref: '#/components/schemas/ContactChange'}}
        problems: {type: array, items: {$ref: '#/components/schemas/ContactProblem'}}
        unchanged: {type: integer, minimum: 0}
    ContactChange:
      type: object
      additionalProperties: false
      required: [change, line, user]
      properties:
        change: {type: string, x-extensible-enum: [added, changed, removed]}
        line: {type: integer, minimum: 0}
        user: {type: string}
    ContactProblem:
      type: object
      additionalProperties: false
      required: [line, why]
      description: 'A row that was not used, or whose user has objected to their contact.'
      properties:
        line: {type: integer, minimum: 0}
        why: {type: string}
    PasscodeRequest:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        hours: {type: [integer, 'null'], default: 1, maximum: 168, minimum: 1}
        name: {type: string, description: 'A logon name, a UPN, an email address or DOMAIN\name.', minLength: 1}
        ticket: {$ref: '#/components/schemas/TicketNumber'}
    WithdrawPasscodeRequest:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, description: 'A logon name, a UPN, an email address or DOMAIN\name.', minLength: 1}
        ticket: {$ref: '#/components/schemas/TicketNumber'}
    UserPasscode:
      type: object
      additionalProperties: false
      required: [passcode, until, user]
      properties:
        is_account_disabled: {type: boolean, description: 'Present if the account is disabled.'}
        needs_password: {type: boolean, description: 'Present if it works only there, after the password.'}
        passcode: {type: string}
        until: {$ref: '#/components/schemas/Time'}
        user: {type: string}
        works_at_sign_in: {type: boolean, description: 'Present if it registers a method at the staff sign-in.'}
    MethodRemoval:
      type: object
      additionalProperties: false
      required: [name]
      description: 'Give either `id` or `all`.'
      properties:
        all: {type: boolean, default: false}
        id: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Id'}]}
        name: {type: string, description: 'A logon name, a UPN, a mail address or DOMAIN\name.', minLength: 1}
    QuestionsOnlyLine: {oneOf: [{$ref: '#/components/schemas/LastProblem'}, {$ref: '#/components/schemas/MethodsReport'}], description: 'Progress of the report. `users` and `problems` are those since the line before. The last line says `"done": true`.'}
    MethodsReport:
      type: object
      additionalProperties: false
      required: [done, failed, found, seen]
      properties:
        done: {type: boolean}
        failed: {type: integer, minimum: 0}
        found: {type: integer, minimum: 0}
        listed_at: {$ref: '#/components/schemas/Time', description: 'When its users were read from the directories, in milliseconds since 1970.', format: int64}
        problems: {type: array, items: {type: object, additionalProperties: false, required: [code, user, why], properties: {code: {type: string}, user: {type: string}, why: {type: string}}}}
        seen: {type: integer, minimum: 0}
        users: {type: array, items: {type: object, additionalProperties: false, required: [dn, user], properties: {dn: {type: string}, email: {type: string}, other_methods: {type: boolean}, user: {type: string}}}}
    CountLine: {oneOf: [{$ref: '#/components/schemas/LastProblem'}, {$ref: '#/components/schemas/UserCount'}], description: 'Progress of the count. The last line says `"done": true`. An answer without that line and without a problem is incomplete.'}
    UserCount:
      type: object
      additionalProperties: false
      required: [done, policies, unserved, users]
      properties:
        done: {type: boolean}
        left_out: {type: array, items: {type: object, additionalProperties: false, required: [code, domain, why], properties: {code: {type: string}, domain: {type: string}, why: {type: string}}}}
        people: {type: array, items: {type: object, additionalProperties: false, required: [must, policy, user], properties: {must: {type: string, x-extensible-enum: [register, update]}, policy: {$ref: '#/components/schemas/Id'}, user: {type: string}}}, description: 'Users who have to do something, if you asked for them: one user per line. A user whom several connections find may appear once for each.'}
        policies: {type: array, items: {$ref: '#/components/schemas/CountedPolicy'}}
        unserved: {type: integer, minimum: 0}
        users: {type: integer, minimum: 0}
    ScriptRun:
      type: object
      additionalProperties: false
      required: [activity, at, outcome, phase, policy, printed, request, took]
      properties:
        activity: {type: string, description: 'What the designer calls it.'}
        at: {$ref: '#/components/schemas/Time'}
        outcome: {type: string, x-extensible-enum: [went-on, refused, failed]}
        phase: {type: string, description: '`executing` is a command.', x-extensible-enum: [pre_load, post_load, pre_executing, executing]}
        policy: {$ref: '#/components/schemas/Id'}
        printed: {type: array, items: {type: object, additionalProperties: false, required: [line, text], properties: {line: {type: integer, description: 'Of the script; 0 of a command.', minimum: 0}, text: {type: string}}}, maxItems: 30}
        request: {$ref: '#/components/schemas/Id'}
        took: {$ref: '#/components/schemas/Span'}
        why: {type: string, description: 'Where and why it failed.'}
        workflow: {$ref: '#/components/schemas/Id'}
    Beginning:
      type: object
      additionalProperties: false
      required: [name, workflow]
      properties:
        challenge: {type: [string, 'null'], description: 'Offline reset: the challenge that it shows. The step of the new password has both as fields, to correct them.'}
        computer: {type: [string, 'null'], description: 'Offline reset: the name that the computer shows.'}
        domain: {type: [string, 'null'], description: 'The domain that was chosen, where people are offered a list.'}
        language: {type: [string, 'null'], description: 'Of all that the person reads, mails too, such as de; left out, the realm''s.'}
        name: {type: string, description: 'The user name, as the user types it at the site.', minLength: 1}
        workflow: {type: string, description: 'As in the address of its first page: forgot-password, unlock-account, change-password, register, manage-profile, use-passcode, my-notifications, approve (for a manager), vouch (for a manager or deputy), or the id of a custom workflow.'}
    StepTaken:
      type: object
      additionalProperties: false
      required: [run]
      properties:
        fields: {type: [object, 'null'], additionalProperties: {type: string}, description: 'By name. `on` ticks a checkbox or presses a button; what is not ticked is left out.'}
        run: {$ref: '#/components/schemas/Run'}
    Run: {type: string, description: 'The state of the run, sealed.', pattern: '^[A-Za-z0-9_-]+$'}
    Turn: {oneOf: [{$ref: '#/components/schemas/NextStep'}, {$ref: '#/components/schemas/RunEnd'}]}
    NextStep: {allOf: [{$ref: '#/components/schemas/TurnFields'}, {required: [step]}]}
    RunEnd: {allOf: [{$ref: '#/components/schemas/TurnFields'}, {required: [end]}]}
    TurnFields:
      type: object
      additionalProperties: false
      required: [run]
      properties:
        end: {type: object, additionalProperties: false, required: [outcome, text, title], properties: {title: {type: string}, confirmed: {type: boolean, description: 'After a new password, an unlock, a forced change or enabling: whether the account was read again and is as requested. The text says if the user still cannot log on.'}, outcome: {type: string, description: '`unknown`: it was sent to the directory, and no answer came.', x-extensible-enum: [done, unknown]}, response: {type: string, description: 'Offline reset: what the user types at the computer.'}, retry: {type: boolean, description: 'If true, a step of this run with the field `password` tries the failed systems again.'}, systems: {type: array, items: {$ref: '#/components/schemas/SystemResult'}, description: 'What each connected system did with the new password.'}, text: {type: array, items: {type: string}}}}
        problems: {type: array, items: {$ref: '#/components/schemas/FieldProblem'}, description: 'What is wrong with what was entered, for the person; `field` is empty where it is the step as a whole.', minItems: 1}
        run: {$ref: '#/components/schemas/Run'}
        step: {$ref: '#/components/schemas/Step'}
    Step:
      type: object
      additionalProperties: false
      required: [fields, kind, text, title]
      description: 'What a page asks for.'
      properties:
        fields: {type: array, items: {$ref: '#/components/schemas/StepField'}, description: 'Leave out to send the step without fields.'}
        kind: {type: string, description: 'The activity.', x-extensible-enum: [AuthenticateWithPassword, AuthenticateWithQuestions, EditProfile, ResetPassword, ChangePassword, UnlockAccount, EnableAccount, AuthenticateWithPasscode, AcceptAgreement, Captcha, AuthenticationMethods, AuthenticateWithMailCode, SubscribeToNotifications, RegisterPrivateAddress, Custom, AuthenticateWithFactor, RegisterMethods, DecideApproval, ConfirmCall, Vouch]}
        text: {type: array, items: {type: string}, description: 'What the person is to know and to do, by paragraphs.'}
        title: {type: string}
    StepField:
      type: object
      additionalProperties: false
      required: [label, name, required, secret, type]
      properties:
        bits: {type: integer, minimum: 0}
        challenge: {type: string}
        creates: {type: boolean, description: 'For `passkey`: whether the browser makes a new one.'}
        hints: {type: array, items: {type: string}, description: 'What helps to fill it in, such as the rules for a password.'}
        label: {type: string}
        max_length: {type: integer, minimum: 0}
        min_length: {type: integer, minimum: 0}
        name: {type: string}
        options: {oneOf: [{type: array, items: {type: object, additionalProperties: false, required: [value, label], properties: {label: {type: string}, value: {type: string}}}}, {type: object}], description: 'For `choice` its options. For `passkey` the WebAuthn options in their JSON form.'}
        required: {type: boolean}
        seconds: {type: integer, minimum: 0}
        secret: {type: boolean, description: 'Whether only the user should see the entry.'}
        type: {type: string, description: '`button`: pressed instead of going on, and then nothing else is required; `fixed`: goes back as it came; `work`: a number for which SHA-256 of the challenge, a colon and the number begins with so many zero bits. A check takes this or the answer to its question. `shown`: the user reads or copies the value; `qr-code`: the user scans the value; `link`: the user opens the address in the value; `passkey`: takes the browser''s credential as JSON; `wait`: send the step again after `seconds`.', x-extensible-enum: [text, choice, checkbox, button, fixed, work, shown, qr-code, link, passkey, wait]}
        value: {type: string, description: 'The initial value.'}
    Carried: {type: string, description: 'Encrypted, and valid with the same token only.', examples: [x8K2vQ], pattern: '^[A-Za-z0-9_-]+$'}
    CarriedOrNone: {type: [string, 'null'], examples: [x8K2vQ]}
    OperatorSignIn:
      type: object
      additionalProperties: false
      required: [name, password]
      examples: [{language: en, name: hilda, password: never-used-77}]
      properties:
        language: {type: [string, 'null'], description: 'Of what the operator reads, such as de; left out, the realm''s.'}
        name: {type: string, description: 'As the operator types it at the site.', minLength: 1}
        password: {type: string}
    OperatorFactor:
      type: object
      additionalProperties: false
      required: [run]
      examples: [{fields: {code: '492039'}, run: x8K2vQ}]
      properties:
        fields: {type: [object, 'null'], additionalProperties: {type: string}}
        method: {type: [string, 'null']}
        run: {$ref: '#/components/schemas/Carried'}
    OperatorFactorStep:
      type: object
      additionalProperties: false
      required: [run, step, other_methods]
      properties:
        other_methods: {type: array, items: {type: object, additionalProperties: false, required: [method, label], properties: {label: {type: string}, method: {$ref: '#/components/schemas/Factor'}}}}
        run: {$ref: '#/components/schemas/Carried'}
        step: {$ref: '#/components/schemas/Step'}
    OperatorSignOut:
      type: object
      additionalProperties: false
      required: [session]
      properties:
        session: {$ref: '#/components/schemas/Carried'}
    OperatorSession:
      type: object
      additionalProperties: false
      required: [display_name, session, until]
      examples: [{display_name: 'Hilda Help', session: x8K2vQ, until: 1790003600000}]
      properties:
        display_name: {type: string}
        session: {$ref: '#/components/schemas/Carried'}
        until: {$ref: '#/components/schemas/Time'}
    PersonSearch:
      type: object
      additionalProperties: false
      required: [name, session]
      examples: [{name: alice, session: x8K2vQ}]
      properties:
        name: {type: string, description: 'A logon name, a UPN, a mail address or DOMAIN\name.', minLength: 1}
        proof: {$ref: '#/components/schemas/CarriedOrNone'}
        session: {$ref: '#/components/schemas/Carried'}
    SeenPerson:
      type: object
      additionalProperties: false
      required: [guid, name]
      description: 'The user whom the operator saw, as `person` returned it. If another user has this name by now, nothing is done.'
      examples: [{guid: '01010101-0101-0101-0101-010101010101', name: 'EXAMPLE\alice', proof: pR3n7A}]
      properties:
        guid: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        proof: {$ref: '#/components/schemas/CarriedOrNone'}
    TicketNumber: {type: [string, 'null'], description: 'The ticket in your service desk. It is added to the notes of the audit records.', maxLength: 64}
    AnswersAsked:
      type: object
      additionalProperties: false
      required: [person, session]
      examples: [{person: {guid: '01010101-0101-0101-0101-010101010101', name: 'EXAMPLE\alice'}, session: x8K2vQ}]
      properties:
        person: {$ref: '#/components/schemas/SeenPerson'}
        session: {$ref: '#/components/schemas/Carried'}
        ticket: {$ref: '#/components/schemas/TicketNumber'}
    CallerSaid:
      type: object
      additionalProperties: false
      required: [person, session]
      examples: [{answers: {answer-0: Stavoren}, day: 20717, person: {guid: '01010101-0101-0101-0101-010101010101', name: 'EXAMPLE\alice'}, session: x8K2vQ}]
      properties:
        answers: {type: object, additionalProperties: {type: string}, description: 'What the caller said, by the name of the question.'}
        by_number: {type: boolean, description: 'Where `caller.by_number` is true: creates `caller.number`. Ask for the person again until the caller is verified; there is no `proof`.'}
        day: {type: [integer, 'null'], description: 'As it came with the questions, which others are drawn for at midnight.'}
        details: {type: object, additionalProperties: false, description: 'With `tasks`: what they depend on. The approval allows nothing else, and a task that leaves these out gets them from it.', properties: {clear_objection: {type: [boolean, 'null'], description: 'While an objection is open, unlocking self-service means clearing it. With false it means the plain unlock.'}, credentials: {type: array, items: {$ref: '#/components/schemas/Id'}, description: 'The methods to remove, all in one task. That task needs it.'}, to: {type: [string, 'null'], description: 'Where the link for a first password goes. That task needs it.'}, valid_from: {type: [string, 'null'], description: 'The first day of that link, such as 2027-03-01.'}}}
        fields: {type: object, additionalProperties: {type: string}, description: 'The values of the step, by the name of the field.'}
        knows: {type: [boolean, 'null'], description: 'Whether the caller knows the answers that were shown; goes with the `proof` of that answer.'}
        method: {type: [string, 'null'], description: 'One of `caller.methods`. The answer has its first `step` and a `run`.'}
        person: {$ref: '#/components/schemas/SeenPerson'}
        reason: {type: [string, 'null'], description: 'Where `caller.another_way` is true: how the operator verified the caller, in 5 to 300 characters, for the audit.'}
        run: {type: [string, 'null'], description: 'From the last answer or problem, with `fields`. It is valid for ten minutes.'}
        session: {$ref: '#/components/schemas/Carried'}
        tasks: {type: array, items: {$ref: '#/components/schemas/HelpdeskTask'}, description: 'With `reason`: those of `caller.approvable_tasks` that a second person is asked to approve. Ask for the person again until the caller is verified; there is no `proof`.'}
        ticket: {$ref: '#/components/schemas/TicketNumber'}
        withdraw: {type: [string, 'null'], description: 'The id of `caller.approval`, to end it.'}
    ApprovalsRequest:
      type: object
      additionalProperties: false
      required: [session]
      examples: [{session: x8K2vQ}]
      properties:
        decide: {type: [object, 'null'], additionalProperties: false, required: [id, decision], properties: {decision: {enum: [approve, deny]}, id: {$ref: '#/components/schemas/Id'}}}
        session: {type: string}
    ApprovalDetails:
      type: object
      additionalProperties: false
      description: 'What the tasks of a request for approval depend on.'
      properties:
        clear_objection: {type: boolean}
        credentials: {type: array, items: {$ref: '#/components/schemas/Id'}}
        disputed_profile: {type: boolean, description: 'The suspended answers and the suspended address in the profile are removed too.'}
        to: {type: string}
        valid_from: {type: string}
    ApprovalList:
      type: object
      additionalProperties: false
      required: [requests]
      properties:
        requests: {type: array, items: {type: object, additionalProperties: false, required: [display_name, id, name, operator, reason, tasks, until], properties: {actions: {type: array, items: {type: string}, description: 'Each task with its details in words. Show them to the approver.'}, call_declined_at: {$ref: '#/components/schemas/Time'}, can_clear_objection: {type: boolean, description: 'Present if the operator may use unlock-profile to clear an objection, so that suspended methods work again.'}, denied_at: {$ref: '#/components/schemas/Time'}, details: {$ref: '#/components/schemas/ApprovalDetails'}, display_name: {type: string}, id: {$ref: '#/components/schemas/Id'}, name: {type: string}, objection: {type: object, additionalProperties: false, required: [at, notified_at], description: 'Present while the user''s report "This was not me" is open, and for at least seven days after it.', properties: {at: {$ref: '#/components/schemas/Time'}, notified_at: {$ref: '#/components/schemas/Time'}}}, operator: {type: string}, reason: {type: string}, tasks: {type: array, items: {$ref: '#/components/schemas/HelpdeskTask'}}, until: {$ref: '#/components/schemas/Time'}}}}
    TaskAsked:
      type: object
      additionalProperties: false
      required: [person, session, task]
      examples: [{fields: {hours: 4}, person: {guid: '01010101-0101-0101-0101-010101010101', name: 'EXAMPLE\alice', proof: pR3n7A}, session: x8K2vQ, task: assign-passcode}]
      properties:
        fields: {$ref: '#/components/schemas/TaskFields'}
        person: {$ref: '#/components/schemas/SeenPerson'}
        session: {$ref: '#/components/schemas/Carried'}
        task: {$ref: '#/components/schemas/HelpdeskTask'}
        ticket: {$ref: '#/components/schemas/TicketNumber'}
    WorkflowAsked:
      type: object
      additionalProperties: false
      required: [person, session, workflow]
      examples: [{person: {guid: '01010101-0101-0101-0101-010101010101', name: 'EXAMPLE\alice'}, session: x8K2vQ, workflow: '00000000-0000-4000-8000-00000000beef'}]
      properties:
        fields: {$ref: '#/components/schemas/TaskFields'}
        first: {type: object, additionalProperties: {type: string}, description: 'What is asked first, by the name of its field. `on` ticks a checkbox; what is not ticked is left out.'}
        person: {$ref: '#/components/schemas/SeenPerson'}
        session: {$ref: '#/components/schemas/Carried'}
        ticket: {$ref: '#/components/schemas/TicketNumber'}
        workflow: {$ref: '#/components/schemas/Id'}
    TaskFields:
      type: object
      additionalProperties: false
      description: 'Input of the tasks. Each task uses its own fields and ignores the others.'
      properties:
        challenge: {type: [string, 'null'], description: 'reset-password: the challenge that it shows. Refused unless the policy lets operators reset offline.'}
        clear_objection: {type: [boolean, 'null'], description: 'unlock-profile: also clears the open objection, so that suspended methods work again. Refused without one.'}
        computer: {type: [string, 'null'], description: 'reset-password: the name that the computer of an offline reset shows.'}
        credential: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Id'}], description: 'remove-method: the id of one of `credentials`.'}
        hours: {type: [integer, 'null'], description: 'assign-passcode: how long it is good for; left out, 24.', maximum: 168, minimum: 1}
        length: {type: [integer, 'null'], description: 'assign-passcode: its characters; left out, 10.', maximum: 32, minimum: 8}
        must_change: {type: [boolean, 'null'], description: 'reset-password: whether it has to be changed at the next logon, where the policy leaves that to the operator; left out, it has to.'}
        new: {type: [string, 'null'], description: 'reset-password: the new password. Leave out to have one generated, which is returned once.'}
        to: {type: [string, 'null'], description: 'send-first-password-link: a private email address or phone number.'}
        valid_from: {type: [string, 'null'], description: 'send-first-password-link: the first day, such as 2027-03-01.'}
    HelpedPerson:
      type: object
      additionalProperties: false
      required: [account, attempts, caller, display_name, dn, events, guid, is_staff, locked_until, name, passcode_until, policy, registration, tasks, workflows]
      examples: [{account: {disabled: false, expired: false, locked: true, must_change_password: false}, attempts: 0, caller: {day: 20717, questions: [{label: 'Which town were you born in?', name: answer-0}], state: to-verify}, display_name: 'Alice Ames', dn: 'CN=Alice Ames,OU=Users,DC=example,DC=com', events: [{at: 1790000000000, what: 'Lock lifted', who: 'The helpdesk'}], guid: '01010101-0101-0101-0101-010101010101', is_staff: false, locked_until: null, name: 'EXAMPLE\alice', passcode_until: null, policy: {id: '00000000-0000-0000-0000-0000000000b0', name: Everyone}, registration: registered, tasks: [], workflows: []}]
      properties:
        account: {type: object, additionalProperties: false, required: [disabled, expired, locked, must_change_password], properties: {disabled: {type: boolean}, expired: {type: boolean}, locked: {type: boolean}, must_change_password: {type: boolean}, smart_card_required: {type: boolean}}}
        attempts: {type: integer, description: 'Wrong ones that count.', minimum: 0}
        caller: {$ref: '#/components/schemas/CallerCheck'}
        can_reset: {type: boolean, description: 'Whether the user can pass the policy''s Forgot My Password.'}
        credentials: {type: array, items: {$ref: '#/components/schemas/UserCredential'}}
        display_name: {type: string}
        dn: {$ref: '#/components/schemas/Name'}
        events: {type: array, items: {type: object, additionalProperties: false, required: [at, what, who], properties: {at: {$ref: '#/components/schemas/Time'}, what: {type: string}, who: {type: string}}}, description: 'The latest ones, in English.'}
        first_password_link_until: {$ref: '#/components/schemas/Time'}
        guid: {$ref: '#/components/schemas/Id'}
        is_staff: {type: boolean, description: 'Whether the user is in a group of administrators or operators. Operators can then unlock self-service for them, and do nothing else. The same limit holds for a protected account.'}
        locked_until: {$ref: '#/components/schemas/TimeOrNone'}
        methods_off: {type: array, items: {type: string, x-extensible-enum: [password, questions, email-code, app, radius, provider, short-passcode]}, description: 'The methods that only a passcode turns on again.'}
        name: {type: string, description: 'DOMAIN\name, which finds the same person again.'}
        new_password: {type: object, additionalProperties: false, required: [must_change, rules], description: 'Where one may be set.', properties: {must_change: {type: string, x-extensible-enum: [always, operator-chooses]}, rules: {type: array, items: {type: string}, description: 'For people.'}}}
        objection: {type: object, additionalProperties: false, required: [at, credentials, has_spared_approval, has_spared_passcode, locked_until, notified_at], description: 'Present while the user''s report "This was not me" is open, and for at least seven days after it.', properties: {at: {$ref: '#/components/schemas/Time'}, credentials: {type: array, items: {$ref: '#/components/schemas/Id'}, description: 'Those added from an hour before the notice until the objection or with an earlier passcode.'}, has_spared_approval: {type: boolean, description: 'Whether a request for approval from before the objection is still valid.'}, has_spared_passcode: {type: boolean, description: 'Whether a passcode from before the objection still works.'}, locked_until: {$ref: '#/components/schemas/TimeOrNone'}, notified_at: {$ref: '#/components/schemas/Time'}}}
        passcode_from: {$ref: '#/components/schemas/Time', description: 'When the passcode begins to work, if the policy delays it.'}
        passcode_until: {$ref: '#/components/schemas/TimeOrNone'}
        policy: {type: object, additionalProperties: false, required: [id, name], properties: {id: {$ref: '#/components/schemas/Id'}, name: {type: string}}}
        registration: {type: string, description: 'State of the security questions. `other-methods`: the user has credentials instead. `foreign`: another program uses the attribute. `rewritten`: they were replaced outside this service. `outdated`: the user must choose new ones at the next password reset. `not-enough`: fewer than the policy asks for.', x-extensible-enum: [not-registered, foreign, rewritten, registered, outdated, not-enough, other-methods]}
        tasks: {type: array, items: {$ref: '#/components/schemas/HelpdeskTask'}, description: 'What may be done now, and has a use.'}
        workflows: {type: array, items: {type: object, additionalProperties: false, required: [description, id, name, tasks], properties: {description: {type: string}, first: {$ref: '#/components/schemas/Step'}, id: {$ref: '#/components/schemas/Id'}, name: {type: string}, tasks: {type: array, items: {$ref: '#/components/schemas/HelpdeskTask'}}}}}
    CallerCheck:
      type: object
      additionalProperties: false
      required: [state]
      description: 'Whether the caller is verified. `not-asked`, the policy leaves that to the operator; `to-verify`, ask these questions; `to-compare`, ask for the answers and compare them; `locked`, not before the person''s lock ends; `impossible`, too few questions are registered.'
      properties:
        another_way: {type: boolean, description: 'The operator may verify the caller in another way.'}
        answers: {type: array, items: {type: object, additionalProperties: false, required: [answer, question], properties: {answer: {type: string}, question: {type: string}}}}
        approvable_tasks: {type: array, items: {$ref: '#/components/schemas/HelpdeskTask'}, description: 'Present if another way needs a second person.'}
        approval: {type: object, additionalProperties: false, required: [id, state, tasks, until], description: 'The request of this operator, with the tasks that are not used yet.', properties: {details: {$ref: '#/components/schemas/ApprovalDetails'}, id: {$ref: '#/components/schemas/Id'}, manager: {type: string}, replaced: {type: string, description: 'The operator whose open request it has replaced.'}, staff: {type: array, items: {type: string}}, state: {type: string, x-extensible-enum: [pending, approved, denied]}, tasks: {type: array, items: {$ref: '#/components/schemas/HelpdeskTask'}}, until: {$ref: '#/components/schemas/Time'}}}
        by_number: {type: boolean, description: 'The operator may ask for a number.'}
        day: {type: integer, minimum: 0}
        in_browser: {type: boolean, description: 'The caller is verified by a number. Only their browser gets a password or passcode, and `fields.new` is refused.'}
        methods: {type: array, items: {type: object, additionalProperties: false, required: [label, method], properties: {label: {type: string}, method: {$ref: '#/components/schemas/Factor'}}}, description: 'The methods that can verify this caller now.', minItems: 1}
        number: {type: string, description: 'What the caller enters on the Self-Service site, within ten minutes.'}
        other_request: {type: object, additionalProperties: false, required: [has_replaced_yours, operator], description: 'The open request of another operator, which a new one replaces.', properties: {has_replaced_yours: {type: boolean}, operator: {type: string}}}
        questions: {type: array, items: {type: object, additionalProperties: false, required: [label, name], properties: {characters: {type: array, items: {type: integer, minimum: 1}, description: 'Only these characters of the answer, counted from 1 without its spaces.', minItems: 1}, label: {type: string}, name: {type: string}}}}
        state: {type: string, description: '`to-choose`: there are no questions to ask, but `methods`, `by_number` or `another_way`.', x-extensible-enum: [not-asked, verified, to-verify, to-compare, shown, locked, to-choose, impossible]}
        until: {$ref: '#/components/schemas/Time'}
    HelpdeskTold:
      type: object
      additionalProperties: false
      required: [outcome, person]
      properties:
        code: {type: string, description: 'Why, where it is not done.', pattern: '^PQ-[A-Z-]+$'}
        confirmed: {type: boolean, description: 'After a new password, an unlock, a forced change or enabling: whether the account was read again and is as requested. The text says if the user still cannot log on.'}
        outcome: {type: string, description: '`step`: a method asks for more; `stopped`: a task of the workflow failed; `unknown`: the directory gave no answer.', x-extensible-enum: [done, stopped, unknown, step]}
        passcode: {type: object, additionalProperties: false, required: [text, until], description: 'Returned only this once. Absent if the policy emails passcodes.', properties: {text: {type: string, examples: ['01ZA4-56789']}, until: {$ref: '#/components/schemas/Time'}}}
        password: {type: string, description: 'A generated password. It is returned only this once.'}
        person: {$ref: '#/components/schemas/HelpedPerson'}
        proof: {$ref: '#/components/schemas/Carried'}
        response: {type: string, description: 'Offline reset: what the caller types at the computer.'}
        run: {$ref: '#/components/schemas/Carried'}
        step: {$ref: '#/components/schemas/Step'}
        steps: {type: array, items: {type: object, additionalProperties: false, required: [end, task, text], properties: {end: {type: string, x-extensible-enum: [done, nothing-to-do, stopped, not-begun]}, task: {$ref: '#/components/schemas/HelpdeskTask'}, text: {type: string}}}, description: 'The tasks of a workflow.', minItems: 1}
        systems: {type: array, items: {$ref: '#/components/schemas/SystemResult'}, description: 'What each connected system did with the new password.'}
        text: {type: string, description: 'The result, for the operator.', examples: ['The new password is set.']}
