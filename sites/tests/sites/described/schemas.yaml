# What the types do not say about the schemas of `sites/src/api/openapi.yaml`. After a change here or in a type, run
# `PASSQUORUM_WRITE_GOLDEN=1 ops/check.sh sites described`. The words of settings come from `sites/engine/src/settings`.
#
# A line names a schema, or a field of one. A type that no schema names is written out where it is used. Released names stay.
#   rust        the types behind a schema, apart by `|`; without any, the schema is written by hand
#   variants    only these variants of a tagged enum
#   split       one alternative for each variant; otherwise they share one object, to which a later release can add
#   names_only  the names of the variants, without their content
#   hidden      the API never sends or takes this field
#   optional    overrides what serde's attributes say; so does `nullable`
# Any other key is a keyword of JSON Schema, and is added to what the type gives. With `type`, `$ref`, `oneOf`, `anyOf` or
# `allOf` the keywords replace it.

# What recurs.
Time: {rust: Timestamp, description: 'Milliseconds since 1970 in UTC.'}
TimeOrNone: {rust: 'Option<Timestamp>', type: [integer, 'null'], minimum: 0}
Span: {rust: Span, minimum: 0, description: 'Milliseconds. A request may give a text with a unit instead, such as `15m`.'}
Count: {type: integer, minimum: 0}
CountOrNone: {type: [integer, 'null'], minimum: 0}
TextOrNone: {type: [string, 'null']}
Id: {rust: 'Uuid | PolicyId | ConnectionId | WebhookId | WorkflowId | QuestionId | RealmId | ApiTokenId | JoinTokenId | EmailId | CredentialId | ApprovalId | WatchId | RequestId', type: string, format: uuid, pattern: '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$'}
NodeId: {rust: NodeId, maximum: 18446744073709551615}
NodeIdOrNone: {rust: 'Option<NodeId>', type: [integer, 'null'], minimum: 0}
Name: {rust: DistinguishedName, description: 'A distinguished name.'}
Names: {rust: 'Vec<DistinguishedName>'}
Sealed: {rust: Sealed, type: string, contentEncoding: base64, description: 'Sealed under the realm''s key.'}
Hash: {rust: 'ChainHash | KeyedHash', type: array, items: {type: integer, minimum: 0, maximum: 255}, minItems: 32, maxItems: 32}
Role: {rust: NodeRole}
Scope: {rust: ApiScope, description: 'What a token may be used for.'}
Fence: {rust: Fence}
Problem: {rust: ProblemBody}
Problem.result: {type: object, description: 'With `Prefer`, what a long task has done. It has the fields of a successful answer.'}
Problem.type: {pattern: '^urn:passquorum:problem:PQ-[A-Z-]+$'}
Problem.title: {minLength: 1}
Problem.status: {minimum: 400, maximum: 599}
Problem.detail: {minLength: 1}
Problem.code: {pattern: '^PQ-[A-Z-]+$'}
Problem.remedy: {minLength: 1}
Problem.problems: {minItems: 1}
Problem.current: {description: 'The revision that is in force.'}
Problem.conflict: {description: 'Why a helpdesk action or a link got PQ-TICKET-USED. `remedy` says what to do.'}
FieldProblem: {rust: ConfigProblem}

# How the realm stands.
Readiness: {rust: Readiness}
ClusterView: {rust: ClusterStatusResponse, additionalProperties: null}
ClusterView.level: {optional: false, minimum: 1}
ClusterView.state_bytes: {description: 'The encoded size of this node''s state.'}
ClusterView.log: {optional: false}
ClusterView.zone_loss: {optional: true}
ClusterStatus: {allOf: [{$ref: '#/components/schemas/ClusterView'}], unevaluatedProperties: false}
RealmFinding: {rust: Finding}
RealmFinding.effect: {hidden: true}
RealmFinding.code: {type: string, pattern: '^[a-z-]+$', description: 'The kind of problem. Later releases add codes.'}
RealmFinding.node: {description: 'The affected node, or null for the realm.'}
RealmFinding.subject: {description: 'Distinguishes findings with the same code and node.'}
RealmFinding.impact: {description: 'What users notice.'}
RealmFinding.diagnostic: {description: 'The words of the server that failed.'}
RealmNotice: {$ref: '#/components/schemas/RealmFinding', description: 'A finding with the severity note. Only `missing-scope` and `missing-group` can be worse.'}
NodeStatus: {rust: NodeStatus}
NodeStatus.level: {optional: false, minimum: 1}
NodeStatus.state_bytes: {description: 'The encoded size of this node''s state.'}
NodeStatus.log: {optional: false}
NodeStatus.certificates: {propertyNames: {pattern: '^[0-9]+$'}}
NodeStatus.site_certificate_unused: {description: 'The files of `site.certificate` hold another certificate, which is not valid now.'}
NodeStatus.site_certificate_begins: {description: 'Later than now where the clock was ahead by which it was made.'}
NodeStatus.authority_begins: {description: 'The same of the certificate of the realm''s authority.'}
NodeStatus.idle_policies: {description: 'The names of the policies that served no users at the last count.'}
NodeStatus.factors: {description: 'RADIUS servers and identity providers that prove less than they should.'}
NodeStatus.findings: {description: 'The findings of the whole realm, the worst first.'}
NodeStatus.verdict: {description: 'Whether users can reset, in one line.'}
NodeStatus.evidence: {description: 'What the verdict rests on: the age of the rehearsals, or what fails.'}
NodeStatus.breached_passwords: {description: 'How many the node knows, or why it knows none; missing when a policy refuses them.'}
LogPositions: {rust: LogPositions}
Member: {rust: MemberStatus}
Member.applied: {$ref: '#/components/schemas/CountOrNone'}
Member.lag: {$ref: '#/components/schemas/CountOrNone'}
Member.joined_as: {optional: false, description: 'What it is to be: a voter is a learner until it keeps up.'}
Member.cluster_address: {optional: false}
Member.stalled: {description: 'Present while it lacks an entry that the leader has had for some seconds, or its disk could store none.'}
Member.answers: {optional: false}
Member.engine: {description: 'What holds its log. Null until it has told this node.'}
Member.standby: {description: 'Present only on the standby.'}
MirrorState: {rust: MirrorStatus}
AuditPage: {rust: AuditResponse}
AuditPage.records: {type: array, maxItems: 1000, items: {oneOf: [{$ref: '#/components/schemas/AuditRecord'}, {$ref: '#/components/schemas/FlatRecord'}]}}
AuditPage.last: {description: 'The number of the last record, to know whether there are more.'}
FlatRecord: {rust: SiemRecord, description: 'An audit record without nesting. Only webhooks get `person`, `operator` and `note`, by choice.'}
FlatRecord.time: {type: string, format: date-time}
FlatRecord.actor: {x-extensible-enum: [realm, local-operator, api-token, join-token, anonymous, user, helpdesk, administrator]}
FlatRecord.event: {examples: [password.reset]}
FlatRecord.subject: {pattern: '^[0-9a-f]{64}$'}
FlatRecord.previous: {pattern: '^[0-9a-f]{64}$'}
FlatRecord.hash: {pattern: '^[0-9a-f]{64}$'}
AuditRecord: {rust: AuditRecord}
AuditRecord.seq: {minimum: 1}
Actor: {rust: Actor}
AuditEvent: {rust: AuditEvent, names_only: true, description: 'What happened: a word, or one field named by the word with what belongs to it.'}
BackupSchedule: {rust: BackupSchedule}
BackupSchedule.recipient: {description: 'The public key that `backup keygen` prints.'}
BackupSchedule.folder: {description: 'An absolute path on each node. If it is empty, each node uses the folder beside its data directory.'}
BackupSchedule.keep: {minimum: 1, maximum: 1000}
BackupSchedule.history: {description: 'It is on if you leave it out.'}
BackupSchedule.off_host: {description: 'The files leave the hosts without `command`, so the dashboard does not ask for a copy.'}
BackupScheduleChange: {rust: ScheduleChangeResponse}
BackupScheduleChange.warnings: {minItems: 1}
BackupKeys: {rust: BackupKeys}
BackupKeys.generation: {$ref: '#/components/schemas/Count'}
BackupSummary: {rust: BackupSummary}
BackupSummary.bytes: {$ref: '#/components/schemas/Count'}
CompletedBackup: {rust: CompletedBackup}
BackupFailure: {rust: BackupFailure}
NodeBackups: {rust: NodeBackups}
NodeBackupStatus: {rust: NodeBackupStatus}
BackupStatus: {rust: BackupStatus}
BackupStatus.key_holder: {description: 'The node that has the private key, until an operator confirms a copy on its host.'}
DrillName: {rust: DrillName, pattern: '^[a-z0-9-]{1,40}$'}
DrillReport: {rust: DrillReport, type: object, description: 'What `realm drill --json` prints, up to 256 KiB.'}
Drill: {rust: DrillRequest, split: true}
Drill.watch: {type: string, format: uuid, description: 'The watch that ends with this report.'}
Watch: {rust: WatchResponse}
LabelRevision: {type: object, additionalProperties: false, required: [revision], properties: {revision: {type: integer, minimum: 0}}}

# The configuration.
ConfigRevision: {rust: ConfigChangeResponse}
ConfigRevision.revision: {minimum: 1}
ConfigRevision.warnings: {minItems: 1, description: 'What may not be meant, such as a group that the directory does not have.'}
ConfigRevision.notes: {minItems: 1, description: 'How values were understood.'}
ConfigRevision.failed_tests: {minItems: 1, description: 'New or changed servers that do not work.'}
Comment: {rust: 'Option<ChangeComment>', type: [string, 'null'], maxLength: 500, description: 'Why, in one line, for the history and the audit.'}
SafeguardsRequest: {rust: SafeguardsRequest}
SafeguardsRequest.base: {minimum: 0}
SafeguardsRequest.only: {description: 'Their names. By default all that are not optional.'}
SafeguardsRequest.administrator: {description: 'An administrator with the full role, whom `staff-second-factor` needs. One without a factor gets a passcode.'}
SafeguardsRequest.dry_run: {description: 'Saves nothing, and returns the review in `warnings` and `lost_resets`.'}
SafeguardList: {rust: SafeguardsResponse}
SafeguardList.safeguards.effect: {description: 'What it changes for users.'}
SafeguardList.safeguards.optional: {description: 'It is turned on only by name.'}
SafeguardList.safeguards.planned: {description: 'Whether the request turns it on. For a GET, whether a POST without options would.'}
SafeguardList.safeguards.needs: {description: 'What has to be done first.'}
SafeguardList.lost_resets: {description: 'The users who could no longer reset, by reason.'}
SafeguardList.lost_resets.incomplete: {description: 'A directory failed or was too slow.'}
ChangeRequest: {rust: ConfigChangeRequest}
ChangeRequest.dry_run: {description: 'Saves nothing. The response has the present revision and the plan.'}
ChangeRequest.base: {minimum: 0}
ConfigChange: {rust: ConfigChange}
Rollback: {rust: RollbackRequest}
Rollback.base: {minimum: 0}
Rollback.revision: {minimum: 0}
Rollback.dry_run: {description: 'Saves nothing. The response has the present revision and the plan.'}
PortableConfig: {rust: PortableConfig}
PortableConfig.passwords: {propertyNames: {format: uuid}, description: 'The passwords of the service accounts by connection id.'}
PortableConfig.dry_run: {description: 'Saves nothing. The response has the present revision and the plan.'}
WorkflowExport: {rust: ExportWorkflowsRequest}
WorkflowExport.workflows: {minItems: 1}
WorkflowImport: {rust: ImportWorkflowsRequest}
WorkflowImport.bundle: {description: 'What an export answered, unchanged.'}
WorkflowImport.trust: {description: 'The authority of the other realm that may have signed it.'}
WorkflowPlan: {rust: ImportPlanResponse}
WorkflowPlan.change: {$ref: '#/components/schemas/ConfigChange'}
Fingerprint: {rust: CaFingerprint, type: string, pattern: '^[0-9a-f]{64}$', description: 'SHA-256 of the certificate of a realm''s authority.'}
RevisionPage: {rust: RevisionsResponse}
RevisionEntry: {rust: RevisionSummary}
ObjectDifference: {rust: ObjectDifference}
FieldDifference: {rust: FieldDifference}
FieldDifference.before: {$ref: '#/components/schemas/TextOrNone'}
FieldDifference.after: {$ref: '#/components/schemas/TextOrNone'}
RealmConfig: {rust: RealmConfig}
RealmConfig.revision: {minimum: 0}
Connection: {rust: DomainConnection}
Ldaps: {rust: LdapsSettings}
Ldaps.kind: {default: active-directory}
Ldaps.passwords_only: {default: false}
PushSites: {rust: 'Vec<AdSite>', maxItems: 16, items: {minLength: 1, maxLength: 63}, description: 'AD sites to whose domain controllers a change of a user is pushed at once.'}
AdministratorGroup: {rust: AdministratorGroup, description: 'A group whose members may use the Admin site. Without a role they may do everything. One group at least keeps the full role.'}
AdminRole: {rust: AdminRole}
AdminRole.policy-administrator: {minItems: 1, description: 'The policies that they may edit.'}
RoleScope: {rust: RoleScope}
UserScope: {rust: UserScope}
UserScope.allowed_groups: {optional: false}
UserScope.allowed_ous: {optional: false}
UserScope.denied_groups: {optional: false}
UserScope.denied_ous: {optional: false}
Lockout: {rust: LockoutSettings}
Policy: {rust: ManagementPolicy}
Policy.password_rules: {type: array, items: {$ref: '#/components/schemas/PasswordRule'}}
MethodList: {rust: MethodList, description: 'What the activities AuthenticateWithPolicyMethods and RegisterPolicyMethods stand for.'}
MethodList.offered: {items: {anyOf: [{type: string, x-extensible-enum: [questions, email-code]}, {$ref: '#/components/schemas/Factor'}]}, minItems: 1, maxItems: 15}
MethodList.questions_until: {pattern: '^[0-9]{4}-[0-9]{2}-[0-9]{2}$'}
FirstPasswordSettings: {rust: FirstPasswordSettings}
FirstPasswordSettings.provider: {type: [string, 'null']}
LinkRequest: {rust: LinkRequest, examples: [{name: alice, to: 'alice@home.example', valid_from: '2027-03-01'}]}
LinkRequest.name: {minLength: 1, description: 'Logon name, user principal name or email address.'}
LinkRequest.to: {description: 'A private email address or phone number.'}
LinkRequest.valid_from: {description: 'The first day on the clock of the daily tasks, such as 2027-03-01. Without it the link works at once.'}
LinkRequest.language: {description: 'The language of the message, such as de.'}
LinkRequest.ticket: {$ref: '#/components/schemas/TicketNumber'}
UnlockRequest: {rust: UnlockRequest, examples: [{name: alice, ticket: INC-4711}]}
UnlockRequest.name: {minLength: 1, description: 'Logon name, user principal name or email address.'}
UnlockRequest.ticket: {$ref: '#/components/schemas/TicketNumber'}
UnlockedAccount: {rust: UnlockedAccount, examples: [{user: 'CORP\alice', was_locked: true}]}
SentLink: {rust: SentLink, examples: [{account: alice, to: 'alice@home.example', valid_from: 1803859200000, valid_until: 1804118400000}]}
Safeguards: {rust: Safeguards}
Safeguards.separate_counters: {deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
Safeguards.passcode_delay: {nullable: false}
Safeguards.objection_link: {deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
Safeguards.limit_links: {deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
Safeguards.exclude_protected: {deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
Notices: {rust: NoticeRecipients, description: 'Who gets a mail when a workflow has ended. The setting of a workflow replaces that of its policy.'}
EnforcementRules: {rust: EnforcementRules, description: 'Which users the policy invites to register, and which it reminds. Leave out to write to no user.'}
ReminderRule: {rust: ReminderRule}
ReminderRule.days: {maxItems: 10, uniqueItems: true, items: {minimum: 1, maximum: 365}}
ReminderRule.except: {description: 'Members of these groups are left out.'}
HelpdeskPolicy: {rust: HelpdeskPolicy, description: 'Who helps the policy''s people, beside the realm''s operators, and with what.'}
HelpdeskPolicy.denied: {description: 'Members of these groups may not help the users of this policy, even if the realm lets them help every user.'}
HelpdeskPolicy.tasks: {description: 'What may be done one by one. Left out, unlock-profile, assign-passcode and enforce-update.'}
HelpdeskPolicy.workflows: {maxItems: 20, description: 'What may be done in one go.'}
HelpdeskPolicy.must_change: {default: always}
HelpdeskPolicy.caller_factors: {maxItems: 8}
Verification: {rust: CallerVerification}
Verification.questions: {minimum: 0}
Verification.from: {default: mandatory}
Verification.how: {default: operator-types}
Verification.how.characters: {minimum: 1, maximum: 8}
HelpdeskTask: {rust: HelpdeskTask}
HelpdeskWorkflow: {rust: HelpdeskWorkflow, description: 'Tasks that an operator does in one go, whether or not they may be done one by one. It ends with the first that fails. `first` is what the operator is asked before; its script and command are told their logon name as `values.operator`, and what is entered in a field `note`, or set as `note` by the script, goes into the audit.'}
HelpdeskWorkflow.name: {minLength: 1, maxLength: 100}
HelpdeskWorkflow.description: {maxLength: 500}
HelpdeskWorkflow.tasks: {minItems: 1, uniqueItems: true, description: 'In their order. force-change and enable-account come after reset-password, assign-passcode after unlock-profile.'}
HelpdeskWorkflow.first: {nullable: false}
QaPolicy: {rust: QaPolicy}
QaPolicy.keep_mandatory_answers: {default: false}
Translations: {rust: Translations, type: object, maxProperties: 50, additionalProperties: {type: string}, description: 'The same text in other languages, by language tag such as de or pt-br.'}
PasswordRule:
  type: object
  additionalProperties: false
  minProperties: 1
  description: 'One rule under the name of its kind, or else the fields of a PolicyRule. The realm writes the first form wherever a rule fits it.'
  properties:
    Length: {$ref: '#/components/schemas/LengthRule'}
    Complexity: {$ref: '#/components/schemas/ComplexityRule'}
    Repetition: {$ref: '#/components/schemas/RepetitionRule'}
    Sequence: {$ref: '#/components/schemas/SequenceRule'}
    Symmetry: {$ref: '#/components/schemas/SymmetryRule'}
    Dictionary: {$ref: '#/components/schemas/DictionaryRule'}
    Properties: {$ref: '#/components/schemas/PropertiesRule'}
    Breached: {$ref: '#/components/schemas/Nothing'}
    Common: {$ref: '#/components/schemas/Nothing'}
    rule: {$ref: '#/components/schemas/Rule'}
    sites_only: {type: boolean, default: false}
    text: {type: string}
    texts: {$ref: '#/components/schemas/Translations'}
LengthRule: {rust: LengthRule}
ComplexityRule: {rust: ComplexityRule}
RepetitionRule: {rust: RepetitionRule}
RepetitionRule.case_sensitive: {default: false}
SequenceRule: {rust: SequenceRule}
SequenceRule.case_sensitive: {default: false}
SymmetryRule: {rust: SymmetryRule}
SymmetryRule.refuse_whole: {default: false}
SymmetryRule.case_sensitive: {default: false}
DictionaryRule: {type: object, additionalProperties: false, required: [words, anywhere], properties: {words: {type: array, maxItems: 5000, items: {type: string}}, anywhere: {type: boolean}}}
PropertiesRule:
  type: object
  additionalProperties: false
  required: [properties, shortest]
  properties:
    properties: {type: array, items: {type: string, x-extensible-enum: [account-name, display-name, principal-name, mail]}}
    shortest: {type: integer}
Passwords: {rust: PasswordSettings, description: 'A user whom no policy here is for gets the password_rules of the management policy that serves them.'}
Passwords.word_lists: {type: object, additionalProperties: {type: string, description: 'A word on each line.'}}
Passwords.connected_systems: {maxItems: 16}
PasswordPolicy: {rust: PasswordPolicy}
PasswordScope: {rust: PasswordScope}
PolicyRule: {rust: PolicyRule}
PolicyRule.sites_only: {default: false}
PolicyMessage: {rust: PolicyMessage}
PolicyMessage.hides_rules: {default: false}
Rule: {rust: Rule}
RequiredRule: {rust: RequiredRule}
DisallowedRule: {rust: DisallowedRule}
DisallowedRule.capitals: {default: false}
DisallowedRule.small: {default: false}
DisallowedRule.digits: {default: false}
DisallowedRule.others: {default: false}
DisallowedRule.spaces: {default: false}
DisallowedRule.non_ascii: {default: false}
KeyboardRule: {rust: KeyboardRule}
WordRule: {rust: DictionaryRule}
WordRule.words: {type: array, items: {type: string}}
WordRule.anywhere: {default: false}
WordRule.reversed: {default: false}
WordRule.substitutions: {default: false}
AttributeRule: {rust: PropertiesRule}
AttributeRule.reversed: {default: false}
AttributeRule.substitutions: {default: false}
SimilarityRule: {rust: SimilarityRule}
HistoryRule: {rust: HistoryRule}
AgeRule: {rust: AgeRule}
ControllerSettings: {rust: ControllerSettings}
ControllerSettings.without_proof: {default: false}
ConnectedSystem: {rust: ConnectedSystem}
ConnectedSystem.target: {oneOf: [{type: object, additionalProperties: false, required: [ldap], properties: {ldap: {$ref: '#/components/schemas/LdapTarget'}}}, {type: object, additionalProperties: false, required: [scim], properties: {scim: {$ref: '#/components/schemas/ScimTarget'}}}, {type: object, not: {anyOf: [{required: [ldap]}, {required: [scim]}]}, description: 'A kind of system that a later release adds.'}]}
ConnectedSystem.user_attribute: {default: account-name}
LdapTarget: {rust: LdapTarget}
LdapTarget.attribute: {default: account-name}
ScimTarget: {rust: ScimTarget}
ScimTarget.url: {maxLength: 1000}
ScimTarget.attribute: {default: userName}
ScimTarget.excluded_groups: {maxItems: 100}
NewConnectedSystem: {rust: NewSystem}
NewConnectedSystem.target: {split: true}
NewConnectedSystem.user_attribute: {default: account-name}
NewConnectedSystem.policies: {description: 'Exactly these policies use it afterwards. Leave out to change no policy.'}
NewScimTarget: {rust: NewScim}
NewScimTarget.url: {maxLength: 1000}
NewScimTarget.token: {maxLength: 4096, description: 'In clear. Leave out to keep the one that is stored for this URL.'}
NewScimTarget.attribute: {default: userName}
NewScimTarget.excluded_groups: {maxItems: 100}
SystemCheckRequest: {rust: SystemCheckRequest}
SystemCheckRequest.user: {description: 'A logon name. The answer then says which account would get the password, or why none.'}
SystemCheck: {rust: SystemCheckResponse}
SystemCheck.text: {description: 'A sentence for the administrator.'}
SystemResult: {rust: SystemReport}
SystemResult.name: {$ref: '#/components/schemas/Identifier'}
SystemResult.result: {description: '`unknown`: the password was sent, and no answer came.'}
Controllers: {rust: ControllersResponse}
Controllers.authority: {description: 'The PEM certificate of the authority that signs the rules.'}
DomainControllers: {rust: DomainControllers}
ControllerStatus: {rust: ControllerStatus}
ExplainedRules: {rust: RulesExplanation, split: true}
ExplainedRules.dn: {$ref: '#/components/schemas/Name'}
ExplainedRule: {rust: ExplainedRule}
ExplainedRule.decides: {description: 'False if another rule is as strict or stricter.'}
WhatIf: {rust: WhatIfRequest}
Effects: {rust: WhatIfResponse}
Effect: {rust: PolicyChangeEffect}
Workflow: {rust: Workflow}
Workflow.hidden: {description: 'Off the front page.'}
Workflow.notices: {nullable: false}
Nothing: {rust: 'CommonRule | BreachedRule | PasswordAuthentication | RestartOnError | PolicyMethodsAuthentication | RegisterPolicyMethods | PasscodeAuthentication'}
Activity: {rust: Activity}
EditProfile: {rust: EditProfile}
EditProfile.around: {nullable: false}
ResetPassword: {rust: ResetPassword}
ResetPassword.around: {nullable: false}
Captcha: {rust: Captcha}
SubscribeToNotifications: {rust: SubscribeToNotifications}
SubscribeToNotifications.around: {nullable: false}
RegisterPrivateAddress: {rust: RegisterPrivateAddress}
RegisterPrivateAddress.around: {nullable: false}
OnlyAround: {rust: 'EnableAccount | ChangePassword | UnlockAccount'}
OnlyAround.around: {nullable: false}
Around: {rust: ActivityHooks, description: 'What is asked around a built-in activity; a script, a command or both.'}
Around.reads: {description: 'User attributes that the script and the command get.'}
Around.script: {description: 'Rhai; functions by phase: pre_load, post_load, pre_executing.'}
Around.command: {nullable: false}
CustomActivity: {rust: CustomActivity}
CustomActivity.controls: {maxItems: 12}
CustomActivity.reads: {description: 'User attributes that the script and the command get.'}
CustomActivity.script: {description: 'Rhai; functions by phase: pre_load, post_load, pre_executing.'}
CustomActivity.command: {nullable: false}
Identifier: {rust: Identifier, pattern: '^[a-z][a-z0-9_]{0,31}$'}
FormControl: {rust: FormControl}
FormControl.options: {type: object, maxProperties: 50, additionalProperties: {type: array, minItems: 2, maxItems: 50, items: {type: string}}, description: 'Names of the options in other languages, in the same order. Scripts and commands always get the text from `kind`.'}
FormControl.kind.Choice: {minItems: 2, maxItems: 50}
TextBounds: {rust: TextBounds}
QuestionAuthentication: {rust: QuestionAuthentication}
QuestionAuthentication.ask: {split: true}
MailCodeAuthentication: {rust: EmailCodeAuthentication}
Factor: {rust: 'factor::Factor', x-extensible-pattern: '^(app|passkey|recovery-code|radius|(provider|identity):[a-z][a-z0-9_]{0,31})$'}
FactorAuthentication: {rust: FactorAuthentication}
RegisterMethods: {rust: RegisterMethods}
RegisterMethods.offered: {minItems: 1}
RegisterMethods.least: {minimum: 0, maximum: 6}
AuthenticationMethods: {rust: AuthenticationMethods}
Requirement: {rust: ProofRequirement}
Requirement.methods: {minimum: 1, default: 1}
Requirement.strong: {minimum: 0, default: 0}
Privileged: {rust: PrivilegedRequirement}
AuthenticationMethod: {rust: AuthenticationMethod}
General: {rust: GeneralSettings}
General.monitors: {items: {description: 'An address or a network.'}}
General.logging: {items: {description: 'Such as `raft=debug` or `3:sites=trace`.'}}
General.webhooks: {maxItems: 8}
General.leavers: {description: 'Users who have left: their profiles are removed once a day. At most one entry for each domain.'}
General.leaver_days: {minimum: 1, maximum: 3650}
General.schedules: {propertyNames: {$ref: '#/components/schemas/DailyTaskName'}, description: 'The sorts of daily tasks that have days or a time of their own.'}
LanguageSettings: {rust: LanguageSettings}
LanguageSettings.texts: {type: object, additionalProperties: {type: object, additionalProperties: {type: string}}}
AttemptSettings: {rust: AttemptSettings}
AttemptSettings.source_counts_only_failures: {deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
AttemptSettings.one_password_counter: {deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
AttemptSettings.staff_separate_counters: {deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
ReportSettings: {rust: ReportSettings}
ReportSettings.recipients: {maxItems: 10}
ReportSettings.days: {minimum: 1, maximum: 366, default: 7}
ReportSettings.allowance: {minimum: 0}
OfflineSettings: {rust: OfflineSettings}
OfflineSettings.computers: {maxItems: 100}
HistorySettings: {rust: HistorySettings}
HistorySettings.retention_days: {minimum: 1, maximum: 3660}
HistoryDatabase: {rust: HistoryDatabase}
HistoryDatabase.address: {description: 'HOST:PORT of the PostgreSQL server.'}
HistoryDatabase.authorities: {description: 'PEM certificates. Without any, those of the host.'}
HistoryDatabase.clear_text: {description: 'No TLS. Only a loopback address allows it.'}
EnteredHistoryDatabase: {rust: NewDatabase}
EnteredHistoryDatabase.address: {description: 'HOST:PORT of the PostgreSQL server.'}
EnteredHistoryDatabase.password: {description: 'In clear. The node seals it.'}
EnteredHistoryDatabase.authorities: {description: 'PEM certificates. Without any, those of the host.'}
EnteredHistoryDatabase.clear_text: {description: 'No TLS. Only a loopback address allows it.'}
HistoryMove: {rust: MoveHistoryRequest}
HistoryMove.database: {optional: false}
HistoryMove.abandon: {description: 'Continue without the entries that only the current database has.'}
HistoryMoveStep: {rust: MoveStep}
HistoryErasure: {rust: PersonalDataRequest}
HistoryErasure.name: {minLength: 1, description: 'A logon name, or a subject in 64 hexadecimal digits.'}
HistoryErased: {rust: PersonalDataReport}
HistoryErased.is_deleted: {description: 'Whether no connection shows the account.'}
HistoryErased.places: {description: 'What is held, or what remains after an erasure.'}
PersonalDataPlace: {rust: PlaceContent}
PersonalDataPlace.count: {description: 'Missing if the realm cannot count there.'}
PersonalDataItem: {rust: PlaceItem}
RetentionHold: {rust: RetentionHold, description: 'An earlier and longer retention that still applies.'}
RetentionHold.days: {minimum: 1}
HistoryStatus: {rust: HistoryStatus}
HistoryStatus.copied: {description: 'Entries that this node has copied from voters since it started.'}
HistoryStore: {rust: StoreStatus}
HistoryExtent: {rust: StoreExtent}
RecordMark: {rust: RecordMark}
RecordMark.at: {description: 'Milliseconds since 1970.'}
HistoryVerified: {rust: VerifyHistoryResponse}
HistoryVerification: {rust: StoreVerification}
HistoryVerification.findings: {maxItems: 100}
ChainFinding: {rust: ChainFinding}
ChainFinding.kind: {description: 'Only gap and changed are faults.'}
MirrorSettings: {rust: MirrorSettings, description: 'Where the leader shows the realm to legacy clients.'}
Logon: {rust: LogonSettings, description: 'How users identify themselves on the Self-Service site.'}
LogonIdentifier: {rust: LogonIdentifier}
LogonIdentifier.attribute: {examples: [employeeID]}
LogonSearch: {rust: PersonSearch}
LogonSearch.most: {minimum: 1, maximum: 20}
LogonSearch.shown: {uniqueItems: true}
Looks: {rust: Branding, description: 'How the pages look.'}
Looks.logo: {oneOf: [{type: 'null'}, {type: string, contentEncoding: base64}]}
Looks.dark_logo: {oneOf: [{type: 'null'}, {type: string, contentEncoding: base64}]}
Looks.product: {maxLength: 60}
Looks.help: {maxLength: 500, examples: ['https://help.corp.example/']}
Looks.phone: {maxLength: 40}
Looks.footer: {maxLength: 200}
Accent: {rust: AccentColours, description: 'The colour of links and buttons. It is refused where its contrast is below 4.5 to 1.'}
Webhook: {rust: Webhook}
Webhook.name: {maxLength: 100}
Webhook.path: {nullable: false, description: 'Path and query of the address. You can leave it out.'}
Webhook.secret: {optional: false}
Webhook.credential: {nullable: false}
Factors: {rust: FactorSettings, description: 'The services behind factors, and how staff sign in.'}
Factors.sites: {maxItems: 8, items: {pattern: '^https://'}}
Factors.providers: {maxItems: 8}
Factors.issuers: {maxItems: 8}
ServiceSecret: {type: [string, 'null'], description: 'Sealed in the configuration. `GET /api/v1/factors` leaves it out. `PUT /api/v1/factors` takes it unencrypted, with at most 4096 characters; there, leave it out to keep the one that is stored for this server, or send null for none.'}
UserAttribute: {rust: UserAttribute, examples: [sAMAccountName], description: 'One of the attributes that custom activities may read.'}
Radius: {rust: RadiusSettings}
Radius.label: {maxLength: 100}
Radius.nas_identifier: {maxLength: 63}
Radius.servers: {minItems: 1, maxItems: 8}
RadiusServer: {rust: RadiusServer}
RadiusServer.secret: {optional: true, $ref: '#/components/schemas/ServiceSecret'}
Provider: {rust: MessageProvider, description: '`start` sends the message or notification. `poll` asks whether the user has approved. `check` checks a code that the provider has made.'}
Provider.label: {maxLength: 100}
Provider.password: {$ref: '#/components/schemas/ServiceSecret'}
Provider.number_format: {default: plus}
Provider.digits: {minimum: 6, maximum: 10}
ProviderRequest: {rust: ProviderRequest}
ProviderRequest.method: {default: POST}
ProviderRequest.encoding: {default: form}
Issuer: {rust: OidcIssuer}
Issuer.label: {maxLength: 100}
Issuer.url: {maxLength: 1000}
Issuer.secret: {$ref: '#/components/schemas/ServiceSecret'}
Issuer.assurance_claim: {default: acr}
Issuer.assurance_values: {items: {maxLength: 128}}
Issuer.independent: {default: false}
Issuer.sign_in_only: {default: false}
ClaimedGroup: {rust: ClaimedGroup}
KerberosDomain: {rust: KerberosDomain}
StaffSignIn: {rust: StaffSignIn}
StaffSignIn.second_factors: {maxItems: 8}
StaffSignIn.passcode_needs_password: {deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
StaffSignIn.max_token_days: {minimum: 1, maximum: 3650}
StaffSignIn.first_factor_needs_passcode: {deprecated: true, description: 'Always on from feature level 12. A false is ignored, with a warning.'}
WebhookUrl: {rust: ReceiverUrl, maxLength: 1000, examples: ['https://siem.corp.example/in'], description: 'Over http:// only an address of the node''s own host. `syslog+tls://HOST:PORT` names a syslog server, whose secret is empty. You read `/(kept)` instead of path and query, which may contain a token and are sealed. If you send `/(kept)`, the stored path and query stay.'}
RecordFormat: {rust: RecordFormat, default: native, description: 'Over HTTP, `ocsf-1.8` comes as a JSON array and `cef` as lines of text.'}
RecordDetails: {rust: 'BTreeSet<RecordDetail>', uniqueItems: true}
EventGroups: {rust: 'BTreeSet<EventGroup>', minItems: 1, uniqueItems: true}
Colour: {rust: 'Option<Colour>', type: [string, 'null'], pattern: '^#[0-9a-fA-F]{6}$', examples: ['#0f5c63']}
DailyTime: {rust: DailyTime, default: '03:00', examples: ['03:00', '03:00+01:00', '03:00 Europe/Berlin'], description: 'A time of the day in UTC, at a fixed offset from it, or in a named time zone.'}
Schedule: {rust: Schedule, examples: ['mon-fri 07:00', sun, '22:30+01:00', never], description: 'Days of the week, a time as in `DailyTime`, or both; what is left out is every day, and the time of `daily_tasks`. The days are those of the clock that the time names. With `never` a task runs only when it is asked for.'}
MailAddress: {rust: EmailAddress, examples: ['alice@corp.example']}
Mail: {rust: EmailSettings}
Mail.texts.template: {type: string}
Mail.servers: {optional: false}
Mail.max_per_minute: {minimum: 1, maximum: 10000000}
Mail.max_per_day: {minimum: 1, maximum: 10000000}
PolicyMail: {rust: PolicyEmail}
PolicyMail.logo: {oneOf: [{type: 'null'}, {type: string, contentEncoding: base64}]}
PolicyMail.texts.template: {type: string}
MailServer: {rust: SmtpServer}
MailServer.port: {minimum: 0, maximum: 65535}
MailLogin: {rust: SmtpLogin}
MailLogin.oauth: {nullable: false}
OauthClient: {rust: OauthClient, description: 'For a mail server that accepts only tokens. The password of the account is then the secret of this client.'}
OauthClient.token_url: {maxLength: 1000, examples: ['https://login.microsoftonline.com/TENANT/oauth2/v2.0/token']}
OauthClient.client: {maxLength: 255}
OauthClient.scope: {maxLength: 500, default: 'https://outlook.office365.com/.default'}

# What is written in clear, to be sealed.
NewConnection: {rust: NewConnection}
NewConnection.profile_attribute: {default: comment}
NewConnection.former_profile_attribute: {description: 'Leave out to keep the current value. An empty value removes it.'}
NewLdaps: {rust: NewLdaps}
NewLdaps.protected_groups: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/Names'}], description: 'Leave out to keep the current entries. An empty list removes them.'}
NewLdaps.base: {$ref: '#/components/schemas/Name'}
NewLdaps.bind_password: {description: 'In clear; left out, the present one stays.'}
NewLdaps.push_sites: {oneOf: [{type: 'null'}, {$ref: '#/components/schemas/PushSites'}], description: 'Leave out to keep the current entries. An empty list removes them.'}
NewLdaps.user_filter: {description: 'Leave out to keep the current value. An empty value removes it.'}
NewLdaps.disabled_filter: {description: 'Leave out to keep the current value. An empty value removes it.'}
NewLdaps.client_certificate: {description: 'Leave out to keep the current value. An empty value removes it.'}
NewLdaps.passwords_only: {description: 'It serves only as a connected system, and no user comes from it.'}
NewAccount: {rust: 'connection::NewAccount'}
NewMail: {rust: NewEmailSettings}
NewMail.servers.port: {minimum: 0, maximum: 65535}
NewMail.max_per_minute: {minimum: 1, maximum: 10000000}
NewMail.max_per_day: {minimum: 1, maximum: 10000000}
NewWebhook: {rust: NewWebhook}
NewWebhook.name: {minLength: 1, maxLength: 100}
NewWebhook.secret: {description: 'Not encrypted: `whsec_` and 24 to 64 bytes in base64. Leave out to keep the secret that is stored for this webhook at this host.'}
NewWebhook.credential: {description: 'Not encrypted: the value of the header `Authorization`, or with `token_url` the client''s secret. Leave out to keep the stored one; an empty one removes it.'}
NewWebhook.token_client: {maxLength: 255}
NewWebhook.token_scope: {maxLength: 500}
Places: {rust: CheckRightsRequest, description: 'Where to look. Without a place, all users whom the policies serve.'}
SelfTest: {rust: RunSelfTestRequest}
SelfTest.ou: {description: 'Where the users and groups are created.'}
SelfTest.account: {description: 'An account that may create and delete them there: DN, UPN or DOMAIN\name.'}
SelfTest.password: {format: password, description: 'It is used for this test and stored nowhere.'}
SelfTest.controllers: {description: 'Which controllers of the connection to test. Without it, all.'}
SelfTestLine: {oneOf: [{$ref: '#/components/schemas/LastProblem'}, {type: object, additionalProperties: false, required: [done], properties: {done: {type: boolean}, result: {$ref: '#/components/schemas/SelfTestCheck'}}}], description: 'The last line says `"done": true`. An answer without that line and without a problem is incomplete.'}
SelfTestCheck: {rust: SelfTestResult}
SelfTestCheck.controller: {description: 'Empty if the check is about no single controller.'}
SelfTestResults: {type: object, additionalProperties: false, required: [done], properties: {done: {type: boolean}, results: {type: array, items: {$ref: '#/components/schemas/SelfTestCheck'}}}}
RightsReport: {rust: RightsReport}
RightCheck: {rust: RightCheck}
RightCheck.right: {split: true}
RightCheck.right.keep-profile: {description: 'An attribute that has to have room for a profile.'}

# Nodes, tokens, keys, upgrades.
Node: {rust: NodeResponse}
Node.standby: {description: 'Present only on the standby.'}
NewNodeRole: {rust: NewNodeRole}
NewNodeRole.role: {description: 'A change to or from dmz-learner is refused.'}
Place: {rust: NewClusterAddress}
Place.cluster_address: {examples: ['node2.example:7400']}
Zone: {rust: Zone, pattern: '^[!-~]{1,40}$', description: 'What can fail as a whole, such as a data centre. It is stored in lower case.'}
NewZone: {rust: ZoneRequest}
NewStandby: {rust: StandbyRequest}
NewTieBreaker: {rust: TieBreakerRequest}
ZoneLoss: {rust: ZoneLoss}
ZoneLoss.survives: {description: 'Whether a majority remains after the loss of any one zone. Null if unknown.'}
ZoneLoss.stops_realm: {description: 'The zones without which no majority answers.'}
ZoneLoss.silent_voters: {description: 'They count as lost already.'}
NewSiteUrl: {rust: NewSiteUrl}
NewSiteUrl.url: {pattern: '^https://'}
Transfer: {rust: LeaderTransferRequest}
Leader: {rust: LeaderTransferResponse}
Token: {rust: CreateTokenResponse}
Token.token: {pattern: '^pq'}
TokenRevocation: {rust: RevokeTokenRequest}
TokenRevocation.with_descendants: {default: false, description: 'Also revokes the tokens that it made, even if it is already revoked.'}
TokenDescendants: {rust: RevokeTokenResponse}
TokenDescendants.descendants: {description: 'The API tokens and unused join tokens that it made, directly or through others.'}
ListedApiToken: {rust: ApiTokenView}
ListedApiToken.last_used_at: {description: 'To within ten minutes.'}
ListedApiToken.creator_left: {description: 'Whether the account of its creator is disabled or missing.'}
ListedJoinToken: {rust: JoinTokenView}
NewJoinToken: {rust: NewJoinToken, description: 'Either a role, or the node whose place the new one takes.'}
NewJoinToken.life_seconds: {minimum: 60, maximum: 604800}
NewApiToken: {rust: NewApiToken}
NewApiToken.name: {minLength: 1, maxLength: 100}
NewApiToken.scopes: {minItems: 1}
NewApiToken.life_seconds: {minimum: 60, maximum: 315360000, description: 'Left out, it has no end.'}
JoinRequest: {rust: JoinRequest}
JoinRequest.node: {additionalProperties: null}
JoinRequest.node.wrap_key: {$ref: '#/components/schemas/Hash'}
JoinRequest.dmz_only: {description: 'Refuses a token for another role than dmz-learner before it is used.'}
JoinRequest.csr: {description: 'PKCS #10 in PEM.'}
JoinGrant: {rust: JoinGrant}
BackupRequest: {rust: BackupRequest}
BackupRequest.recipient: {pattern: '^pqr1[.]', description: 'As `passquorum backup keygen` prints it.'}
BackupRequest.history: {description: 'Include the history. It is on if you leave it out.'}
Recipient: {rust: ConfigExportRequest}
Recipient.recipient: {pattern: '^pqr1[.]', description: 'As `passquorum backup keygen` prints it.'}
Keys: {rust: KeysResponse}
Keys.uses: {propertyNames: {pattern: '^[0-9]+$'}}
Keys.ca.certificates: {description: 'The trusted CAs in PEM. The first one signs.'}
Keys.ca: {optional: true}
CaStep: {oneOf: [{$ref: '#/components/schemas/FirstCaStep'}, {$ref: '#/components/schemas/LaterCaStep'}]}
FirstCaStep: {rust: RotateCaRequest, variants: [begin]}
LaterCaStep: {rust: RotateCaRequest, variants: [continue, cancel]}
Generation: {rust: RotateKeyResponse}
CertificateEnd: {rust: RenewCertificateResponse}
FinaliseRequest: {rust: FinaliseRequest}
FinaliseRequest.dry_run: {default: false, description: 'Shows the changes, and makes none.'}
FinaliseRequest.accept_outside: {default: false, description: 'Goes on although recent visitors then count as outside the company network.'}
Level: {rust: FinaliseResponse}
Level.level: {optional: false, minimum: 1}
Level.revision: {description: 'The revision in force.'}
Level.notes: {description: 'What the realm keeps allowing, and which safeguards stay off.'}
Level.protected_accounts: {description: 'The protected accounts that keep self-service.'}
Level.outside: {description: 'The recent visitors who then count as outside, with the setting that keeps them inside.'}
UpgradeStatus: {rust: UpgradeStatus}
UpgradeStatus.nodes.supports: {oneOf: [{type: object, additionalProperties: false, required: [answer, level, version], properties: {answer: {const: known}, level: {type: integer}, version: {type: string}}}, {type: object, additionalProperties: false, required: [answer], properties: {answer: {enum: [knows_no_levels, silent]}}}]}
UpgradeStatus.level: {minimum: 1}
UpgradeStatus.supported: {minimum: 1}

# The directory.
Renames: {type: object, additionalProperties: {type: string}}
AdoptRequest: {rust: AdoptRequest}
AdoptRequest.dn: {minLength: 1, description: 'The name as the configuration has it.'}
AdoptRequest.all: {description: 'Adopt the namesakes of all deleted objects. Give either this or `dn`.'}
AdoptRequest.force: {description: 'Adopt `dn` although the original still exists.'}
AdoptResponse: {rust: AdoptResponse}
Which: {rust: DnParam}
Which.dn: {minLength: 1}
Points: {rust: PointListing}
Point: {rust: ListedPoint}
Point.age: {description: 'Seconds.'}
Mirror: {rust: MirrorReport}
Mirror.true: {description: 'Whether it shows the realm as this node knows it.'}

# Offline reset.
OfflineStatus: {rust: OfflineStatus}
OfflineStatus.keys: {description: 'The oldest first. The realm offers the last one.'}
OfflineStatus.closed_until: {description: 'Until when a restored realm answers no challenge.'}
OfflineStatus.answered: {description: 'How many challenges were answered with these keys.'}
OfflineKeyMade: {rust: OfflineKeyResponse}
Computers: {rust: ComputersResponse}
Computer: {rust: ListedComputer}
Computer.guid: {$ref: '#/components/schemas/Id'}
Computer.readiness: {description: 'Only the first two get a response.'}
Computer.client: {description: 'This and the two times are what the computer says of itself.'}
Computer.realm_key: {description: 'The fingerprint of the key of the realm that it uses.'}
Revocation: {rust: RevokeComputerRequest}
Revocation.name: {minLength: 1}

# Mail.
TestMail: {rust: TestEmailRequest}
QueuedMail: {rust: EmailQueuedResponse}
DailyTaskName: {rust: TaskKind}
LeaverConfirmation: {rust: ConfirmLeaversRequest}
LeaverList: {rust: LeaverList}
LeaverList.id: {description: 'Changes with the accounts.'}
LeaverList.accounts.status: {description: '`enabled`: it has expired or no policy serves it, or it is back since the last run. `unknown`: a directory is slow or down; ask again.'}
LeaverList.accounts.member_of: {description: 'The groups and OUs of leavers that the account is in.'}
AskedTask: {rust: RunTaskRequest}
AskedTask.accept_losses: {description: 'With `statistics`: accepts that the users of the finding `users-lost` can no longer reset.'}
AskedTask.task: {$ref: '#/components/schemas/DailyTaskName'}
AskedTask.domain: {description: 'The alias of one domain; left out, all.'}
DailyTasks: {rust: TaskOverview}
DailyTasks.tasks.domain: {description: 'The alias of its domain.'}
DailyTasks.tasks.asked: {description: 'Whether it is to run at once.'}
DailyTasks.tasks.next: {description: 'When it begins by itself the next time, if it is to.'}
DailyTasks.tasks.run: {description: 'The present run or the last one.'}
TaskRun: {rust: RunView}
TaskRun.people: {description: 'Who was written to or counted.'}
TaskRun.note: {description: 'Why it skipped users or did nothing.'}
TaskRun.trouble: {description: 'Why it cannot go on now.'}
UserStatistics: {rust: StatisticsView}
UserStatistics.left_out: {description: 'Domains that could not be asked, or not to the end.'}
CountedPolicy: {rust: 'PolicyView | PolicyCount'}
CountedPolicy.can_reset: {optional: true, description: 'Able to pass the policy''s Forgot My Password.'}
CountedPolicy.inside_only: {description: 'Registered users who need another method to reset from outside.'}
CountedPolicy.must_update: {description: 'Registered by what the policy asked before.'}
CountedPolicy.locked: {description: 'Locked out by wrong answers.'}
CountedPolicy.gone: {minItems: 1, description: 'Groups and OUs that the policy names and its domains do not have.'}
Outbox: {rust: OutboxResponse}
Outbox.mails: {type: array, items: {oneOf: [{$ref: '#/components/schemas/WaitingMail'}, {$ref: '#/components/schemas/ClosedMail'}]}}
WaitingMail: {rust: OutboxEntryView, variants: [waiting]}
WaitingMail.trouble: {split: true, description: 'Why the last attempt came to nothing.'}
WaitingMail.set_aside: {description: 'Whether it is not tried any more until it is released.'}
ClosedMail: {rust: OutboxEntryView, variants: [closed]}

# Webhooks.
WebhookStanding: {rust: WebhookStatusView}
WebhookStanding.waiting: {description: 'Audit records that the receiver gets.'}
WebhookFailure: {rust: WebhookFailure, description: 'The last time in which it took nothing; `over_at` is null while it lasts.'}
WebhookMessage: {rust: NativePayload}
WebhookMessage.records: {type: array, maxItems: 101, items: {oneOf: [{$ref: '#/components/schemas/AuditRecord'}, {$ref: '#/components/schemas/FlatRecord'}]}}
WebhookMessage.missed: {description: 'How many records before these the realm does not hold any more, whether they were wanted or not.'}

# Reports.
ReportName: {rust: ReportKind}
ReportList: {rust: ReportsResponse}
ReportRequest: {rust: ReportRequest}
ReportRequest.from: {description: 'The first day, such as 2027-03-01. By default a period has 30 days.'}
ReportRequest.to: {description: 'The last day.'}
ReportRequest.policy: {description: 'The name or the id of a policy.'}
ReportRequest.domain: {description: 'The alias or the id of a domain connection.'}
ReportRequest.unit: {description: 'The short or distinguished name of an OU.'}
ReportRequest.action: {description: 'One of the actions that listReports names.'}
ReportRequest.words: {description: 'Words that the column Detail must all contain. Refused if the report has no such column or masks names.'}
ReportRequest.name: {description: 'One user or operator.'}
ReportRequest.file: {description: 'A file instead of JSON.'}
ReportRequest.fresh: {description: 'For runReport. Reads the directory again first.'}
ReportRequest.only_held: {description: 'For remindUsers with must-register. Selects only users whose invitation is held.'}
ReportRequest.restart_period: {description: 'For remindUsers with must-register. Restarts the registration period of these users. Needs no mail server.'}
ReportTable: {rust: ReportResponse}
ReportTable.rows: {type: array, items: {type: array, items: {type: [string, integer]}}}
ReportTable.columns: {description: 'The headers of the CSV file.'}
ReportTable.listed_at: {format: int64, description: 'When its users were read from the directories, in milliseconds since 1970.'}

# Users and their profiles.
Asked: {rust: 'UserQuery | ListMethodsRequest'}
Asked.name: {minLength: 1, description: 'A logon name, a UPN, a mail address or DOMAIN\name.'}
Explained: {rust: PolicyExplanation, split: true}
Explained.dn: {$ref: '#/components/schemas/Name'}
Explained.account_locked: {optional: true, description: 'Whether the domain has locked the account.'}
Explained.standing: {optional: true}
UserStanding: {rust: StandingSummary}
UserStanding.claimed_groups: {description: 'The groups that the realm remembers from the claim of an identity provider.'}
ResetVerdict: {rust: ResetVerdict}
ResetVerdict.invitation: {type: string, description: 'The recorded invitation and the deadline of a user who lacks a method.'}
ResetVerdict.text: {type: string}
ResetVerdict.can_reset: {description: 'Whether the user can reset their own password now. Scripts in a workflow are not considered.'}
ResetVerdict.can_reset_outside: {optional: true, description: 'The same from outside. Equal to `can_reset` in a realm where nobody is outside.'}
Decided: {rust: ExplainedDecision}
Decided.decision: {split: true}
ScopePart: {rust: ScopePart}
Migration: {rust: MigrateProfilesRequest}
Migration.domain: {description: 'The alias of the connection.'}
Migration.accept_rewritten: {default: false}
Migration.dry_run: {default: false}
Unregistration: {rust: UnregisterRequest}
Unregistration.unreadable: {default: false}
Unregistration.dry_run: {default: false}
Import: {rust: ImportProfilesRequest}
Import.replace: {default: false}
Import.dry_run: {default: false}
LastProblem:
  type: object
  additionalProperties: false
  required: [problem]
  description: 'The last line of a task that could not go on.'
  properties:
    problem: {type: object, additionalProperties: false, required: [code, detail, remedy], properties: {code: {type: string}, detail: {type: string}, remedy: {type: string}}}
ProgressLine: {oneOf: [{$ref: '#/components/schemas/LastProblem'}, {$ref: '#/components/schemas/TaskProgress'}], description: 'Progress of the task. The last line says `"done": true`. An answer without that line and without a problem is incomplete.'}
TaskProgress: {rust: TaskProgress}
TaskProgress.warnings: {description: 'Imported answers that may be damaged or easy to guess.'}
UserCredential: {rust: CredentialJson}
UserCredential.name: {description: 'What the user called it, or the masked number. May be empty.'}
UserCredential.is_suspended: {description: 'Present while an objection suspends it.'}
UserMethods: {rust: UserMethods}
UserMethods.disputed_methods: {description: 'The suspended methods that are not credentials, such as `private-address` or `recorded-contact`, or those that this call has removed or cleared.'}
UserMethods.has_open_objection: {description: 'Present in a list while an objection is open.'}
RecordedContact: {rust: ContactStatus, description: 'Present in a list if the user has a recorded contact, or it is suspended.'}
RecordedContact.contact: {description: 'Masked. Null after its removal.'}
RecordedContact.serves_from: {description: 'Null until its notice is queued.'}
ContactImport: {rust: ImportRequest, examples: [{rows: [{name: alice, contact: 'alice@home.example'}], dry_run: true}]}
ContactImport.rows: {maxItems: 100000}
ContactImport.dry_run: {description: 'Records nothing, and returns what would change.'}
ContactRow: {rust: ContactRow, description: 'It names its user by at least one of `name`, `work_address` and `employee_number`. A text of more than 400 bytes is a problem of the row.'}
ContactRow.line: {minimum: 0, description: 'How the answer names this row. By default its place in the list, from 1.'}
ContactRow.name: {description: 'Logon name, user principal name or email address. Without the other two it can be a display name.'}
ContactRow.work_address: {description: 'The user''s `mail` or `userPrincipalName`.'}
ContactRow.employee_number: {description: 'The user''s `employeeID` or `employeeNumber`. Leading zeros do not matter.'}
ContactRow.contact: {description: 'A private email address or phone number. An empty one removes the user''s contact.'}
DirectoryRights: {rust: RightsAudit}
DirectoryRights.checked_at: {description: 'In milliseconds since 1970. Null while the first check is under way; nothing is known then.'}
DirectoryRights.usual_holders: {description: 'SYSTEM, built-in groups, the service account, and users on their own accounts.'}
DirectoryRights.operator_reach: {description: 'By the id of a policy, how many of its users an operator can take over.'}
DirectoryRights.unknown: {description: 'What could not be read, in whole sentences.'}
RightHolder: {rust: RightHolder}
RightHolder.name: {description: 'The DN of a group or account, or else its name or SID.'}
RightHolder.rights.write: {description: 'An attribute.'}
RightHolder.single_users: {description: 'The users in that OU on whose own entries the rights are granted. Empty if they are granted on the OU.'}
RightHolder.users: {description: 'The served users on whom they work.'}
RightHolder.everybody: {description: 'Every account of the domain is a member.'}
RightHolder.accounts: {description: 'The members whom nothing denies them.'}
ContactImportReport: {rust: ImportReport}
ContactChange: {rust: RowChange}
ContactProblem: {rust: RowProblem, description: 'A row that was not used, or whose user has objected to their contact.'}
PasscodeRequest: {rust: PasscodeRequest}
PasscodeRequest.name: {minLength: 1, description: 'A logon name, a UPN, an email address or DOMAIN\name.'}
PasscodeRequest.hours: {minimum: 1, maximum: 168, default: 1}
PasscodeRequest.ticket: {$ref: '#/components/schemas/TicketNumber'}
WithdrawPasscodeRequest: {rust: WithdrawPasscodeRequest}
WithdrawPasscodeRequest.name: {minLength: 1, description: 'A logon name, a UPN, an email address or DOMAIN\name.'}
WithdrawPasscodeRequest.ticket: {$ref: '#/components/schemas/TicketNumber'}
UserPasscode: {rust: UserPasscode}
UserPasscode.is_account_disabled: {description: 'Present if the account is disabled.'}
UserPasscode.works_at_sign_in: {description: 'Present if it registers a method at the staff sign-in.'}
UserPasscode.needs_password: {description: 'Present if it works only there, after the password.'}
MethodRemoval: {rust: RemoveMethodsRequest, description: 'Give either `id` or `all`.'}
MethodRemoval.name: {minLength: 1, description: 'A logon name, a UPN, a mail address or DOMAIN\name.'}
MethodRemoval.all: {default: false}
QuestionsOnlyLine: {oneOf: [{$ref: '#/components/schemas/LastProblem'}, {$ref: '#/components/schemas/MethodsReport'}], description: 'Progress of the report. `users` and `problems` are those since the line before. The last line says `"done": true`.'}
MethodsReport: {rust: MethodsReportProgress}
MethodsReport.listed_at: {format: int64, description: 'When its users were read from the directories, in milliseconds since 1970.'}
CountLine: {oneOf: [{$ref: '#/components/schemas/LastProblem'}, {$ref: '#/components/schemas/UserCount'}], description: 'Progress of the count. The last line says `"done": true`. An answer without that line and without a problem is incomplete.'}
UserCount: {rust: UserCount}
UserCount.people: {description: 'Users who have to do something, if you asked for them: one user per line. A user whom several connections find may appear once for each.'}

# Scripts and commands of workflows.
ScriptRun: {rust: ScriptRun}
ScriptRun.activity: {description: 'What the designer calls it.'}
ScriptRun.phase: {description: '`executing` is a command.'}
ScriptRun.why: {description: 'Where and why it failed.'}
ScriptRun.printed: {maxItems: 30}
ScriptRun.printed.line: {description: 'Of the script; 0 of a command.'}

# Workflows for people who talk to a program.
Beginning: {rust: StartRunRequest}
Beginning.workflow: {description: 'As in the address of its first page: forgot-password, unlock-account, change-password, register, manage-profile, use-passcode, my-notifications, approve (for a manager), vouch (for a manager or deputy), or the id of a custom workflow.'}
Beginning.name: {minLength: 1, description: 'The user name, as the user types it at the site.'}
Beginning.domain: {description: 'The domain that was chosen, where people are offered a list.'}
Beginning.computer: {description: 'Offline reset: the name that the computer shows.'}
Beginning.challenge: {description: 'Offline reset: the challenge that it shows. The step of the new password has both as fields, to correct them.'}
Beginning.language: {description: 'Of all that the person reads, mails too, such as de; left out, the realm''s.'}
StepTaken: {rust: StepRequest}
StepTaken.fields: {description: 'By name. `on` ticks a checkbox or presses a button; what is not ticked is left out.'}
Run: {rust: SealedRun, pattern: '^[A-Za-z0-9_-]+$', description: 'The state of the run, sealed.'}
Turn: {oneOf: [{$ref: '#/components/schemas/NextStep'}, {$ref: '#/components/schemas/RunEnd'}]}
NextStep: {allOf: [{$ref: '#/components/schemas/TurnFields'}, {required: [step]}]}
RunEnd: {allOf: [{$ref: '#/components/schemas/TurnFields'}, {required: [end]}]}
TurnFields: {rust: RunPosition}
TurnFields.end.outcome: {x-extensible-enum: [done, unknown], description: '`unknown`: it was sent to the directory, and no answer came.'}
TurnFields.end.confirmed: {description: 'After a new password, an unlock, a forced change or enabling: whether the account was read again and is as requested. The text says if the user still cannot log on.'}
TurnFields.end.response: {description: 'Offline reset: what the user types at the computer.'}
TurnFields.end.systems: {description: 'What each connected system did with the new password.'}
TurnFields.end.retry: {description: 'If true, a step of this run with the field `password` tries the failed systems again.'}
TurnFields.problems: {minItems: 1, description: 'What is wrong with what was entered, for the person; `field` is empty where it is the step as a whole.'}
Step: {rust: StepJson, description: 'What a page asks for.'}
Step.kind: {x-extensible-enum: [AuthenticateWithPassword, AuthenticateWithQuestions, EditProfile, ResetPassword, ChangePassword, UnlockAccount, EnableAccount, AuthenticateWithPasscode, AcceptAgreement, Captcha, AuthenticationMethods, AuthenticateWithMailCode, SubscribeToNotifications, RegisterPrivateAddress, Custom, AuthenticateWithFactor, RegisterMethods, DecideApproval, ConfirmCall, Vouch], description: 'The activity.'}
Step.text: {description: 'What the person is to know and to do, by paragraphs.'}
Step.fields: {description: 'Leave out to send the step without fields.'}
StepField: {rust: FieldJson}
StepField.options: {oneOf: [{type: array, items: {type: object, additionalProperties: false, required: [value, label], properties: {value: {type: string}, label: {type: string}}}}, {type: object}], description: 'For `choice` its options. For `passkey` the WebAuthn options in their JSON form.'}
StepField.type: {description: '`button`: pressed instead of going on, and then nothing else is required; `fixed`: goes back as it came; `work`: a number for which SHA-256 of the challenge, a colon and the number begins with so many zero bits. A check takes this or the answer to its question. `shown`: the user reads or copies the value; `qr-code`: the user scans the value; `link`: the user opens the address in the value; `passkey`: takes the browser''s credential as JSON; `wait`: send the step again after `seconds`.'}
StepField.secret: {description: 'Whether only the user should see the entry.'}
StepField.value: {description: 'The initial value.'}
StepField.hints: {description: 'What helps to fill it in, such as the rules for a password.'}
StepField.creates: {description: 'For `passkey`: whether the browser makes a new one.'}

# The helpdesk's work, for operators who do it with a program.
Carried: {type: string, pattern: '^[A-Za-z0-9_-]+$', examples: [x8K2vQ], description: 'Encrypted, and valid with the same token only.'}
CarriedOrNone: {type: [string, 'null'], examples: [x8K2vQ]}
OperatorSignIn: {rust: SignInRequest, examples: [{name: hilda, password: never-used-77, language: en}]}
OperatorSignIn.name: {minLength: 1, description: 'As the operator types it at the site.'}
OperatorSignIn.language: {description: 'Of what the operator reads, such as de; left out, the realm''s.'}
OperatorFactor: {rust: FactorRequest, examples: [{run: x8K2vQ, fields: {code: '492039'}}]}
OperatorFactor.run: {$ref: '#/components/schemas/Carried'}
OperatorFactorStep:
  type: object
  additionalProperties: false
  required: [run, step, other_methods]
  properties:
    run: {$ref: '#/components/schemas/Carried'}
    step: {$ref: '#/components/schemas/Step'}
    other_methods: {type: array, items: {type: object, additionalProperties: false, required: [method, label], properties: {method: {$ref: '#/components/schemas/Factor'}, label: {type: string}}}}
OperatorSignOut: {rust: SignOutRequest}
OperatorSignOut.session: {$ref: '#/components/schemas/Carried'}
OperatorSession: {rust: SessionResponse, examples: [{session: x8K2vQ, until: 1790003600000, display_name: 'Hilda Help'}]}
OperatorSession.session: {$ref: '#/components/schemas/Carried'}
PersonSearch: {rust: SearchRequest, examples: [{session: x8K2vQ, name: alice}]}
PersonSearch.session: {$ref: '#/components/schemas/Carried'}
PersonSearch.name: {minLength: 1, description: 'A logon name, a UPN, a mail address or DOMAIN\name.'}
PersonSearch.proof: {$ref: '#/components/schemas/CarriedOrNone'}
SeenPerson: {rust: PersonRef, examples: [{name: 'EXAMPLE\alice', guid: '01010101-0101-0101-0101-010101010101', proof: pR3n7A}], description: 'The user whom the operator saw, as `person` returned it. If another user has this name by now, nothing is done.'}
SeenPerson.guid: {$ref: '#/components/schemas/Id'}
SeenPerson.proof: {$ref: '#/components/schemas/CarriedOrNone'}
TicketNumber: {type: [string, 'null'], maxLength: 64, description: 'The ticket in your service desk. It is added to the notes of the audit records.'}
AnswersAsked: {rust: PersonRequest, examples: [{session: x8K2vQ, person: {name: 'EXAMPLE\alice', guid: '01010101-0101-0101-0101-010101010101'}}]}
AnswersAsked.session: {$ref: '#/components/schemas/Carried'}
AnswersAsked.ticket: {$ref: '#/components/schemas/TicketNumber'}
CallerSaid: {rust: VerifyCallerRequest, examples: [{session: x8K2vQ, person: {name: 'EXAMPLE\alice', guid: '01010101-0101-0101-0101-010101010101'}, day: 20717, answers: {answer-0: Stavoren}}]}
CallerSaid.session: {$ref: '#/components/schemas/Carried'}
CallerSaid.ticket: {$ref: '#/components/schemas/TicketNumber'}
CallerSaid.day: {description: 'As it came with the questions, which others are drawn for at midnight.'}
CallerSaid.answers: {description: 'What the caller said, by the name of the question.'}
CallerSaid.by_number: {description: 'Where `caller.by_number` is true: creates `caller.number`. Ask for the person again until the caller is verified; there is no `proof`.'}
CallerSaid.knows: {description: 'Whether the caller knows the answers that were shown; goes with the `proof` of that answer.'}
CallerSaid.method: {description: 'One of `caller.methods`. The answer has its first `step` and a `run`.'}
CallerSaid.run: {description: 'From the last answer or problem, with `fields`. It is valid for ten minutes.'}
CallerSaid.fields: {description: 'The values of the step, by the name of the field.'}
CallerSaid.reason: {description: 'Where `caller.another_way` is true: how the operator verified the caller, in 5 to 300 characters, for the audit.'}
CallerSaid.tasks: {description: 'With `reason`: those of `caller.approvable_tasks` that a second person is asked to approve. Ask for the person again until the caller is verified; there is no `proof`.'}
CallerSaid.details: {description: 'With `tasks`: what they depend on. The approval allows nothing else, and a task that leaves these out gets them from it.'}
CallerSaid.details.to: {description: 'Where the link for a first password goes. That task needs it.'}
CallerSaid.details.valid_from: {description: 'The first day of that link, such as 2027-03-01.'}
CallerSaid.details.credentials: {description: 'The methods to remove, all in one task. That task needs it.'}
CallerSaid.details.clear_objection: {description: 'While an objection is open, unlocking self-service means clearing it. With false it means the plain unlock.'}
CallerSaid.withdraw: {description: 'The id of `caller.approval`, to end it.'}
ApprovalsRequest: {rust: ApprovalsRequest, examples: [{session: x8K2vQ}]}
ApprovalsRequest.decide: {type: [object, 'null'], additionalProperties: false, required: [id, decision], properties: {id: {$ref: '#/components/schemas/Id'}, decision: {enum: [approve, deny]}}}
ApprovalDetails: {rust: ApprovalTerms, description: 'What the tasks of a request for approval depend on.'}
ApprovalDetails.disputed_profile: {description: 'The suspended answers and the suspended address in the profile are removed too.'}
ApprovalList: {rust: ApprovalsResponse}
ApprovalList.requests.details: {optional: true}
ApprovalList.requests.actions: {optional: true, description: 'Each task with its details in words. Show them to the approver.'}
ApprovalList.requests.can_clear_objection: {description: 'Present if the operator may use unlock-profile to clear an objection, so that suspended methods work again.'}
ApprovalList.requests.objection: {description: 'Present while the user''s report "This was not me" is open, and for at least seven days after it.'}
TaskAsked: {rust: TaskRequest, examples: [{session: x8K2vQ, person: {name: 'EXAMPLE\alice', guid: '01010101-0101-0101-0101-010101010101', proof: pR3n7A}, task: assign-passcode, fields: {hours: 4}}]}
TaskAsked.session: {$ref: '#/components/schemas/Carried'}
TaskAsked.ticket: {$ref: '#/components/schemas/TicketNumber'}
WorkflowAsked: {rust: WorkflowRequest, examples: [{session: x8K2vQ, person: {name: 'EXAMPLE\alice', guid: '01010101-0101-0101-0101-010101010101'}, workflow: '00000000-0000-4000-8000-00000000beef'}]}
WorkflowAsked.session: {$ref: '#/components/schemas/Carried'}
WorkflowAsked.ticket: {$ref: '#/components/schemas/TicketNumber'}
WorkflowAsked.first: {description: 'What is asked first, by the name of its field. `on` ticks a checkbox; what is not ticked is left out.'}
TaskFields: {rust: TaskFields, description: 'Input of the tasks. Each task uses its own fields and ignores the others.'}
TaskFields.clear_objection: {description: 'unlock-profile: also clears the open objection, so that suspended methods work again. Refused without one.'}
TaskFields.new: {description: 'reset-password: the new password. Leave out to have one generated, which is returned once.'}
TaskFields.must_change: {description: 'reset-password: whether it has to be changed at the next logon, where the policy leaves that to the operator; left out, it has to.'}
TaskFields.computer: {description: 'reset-password: the name that the computer of an offline reset shows.'}
TaskFields.challenge: {description: 'reset-password: the challenge that it shows. Refused unless the policy lets operators reset offline.'}
TaskFields.length: {minimum: 8, maximum: 32, description: 'assign-passcode: its characters; left out, 10.'}
TaskFields.hours: {minimum: 1, maximum: 168, description: 'assign-passcode: how long it is good for; left out, 24.'}
TaskFields.credential: {description: 'remove-method: the id of one of `credentials`.'}
TaskFields.to: {description: 'send-first-password-link: a private email address or phone number.'}
TaskFields.valid_from: {description: 'send-first-password-link: the first day, such as 2027-03-01.'}
HelpedPerson: {rust: PersonJson, examples: [{name: 'EXAMPLE\alice', guid: '01010101-0101-0101-0101-010101010101', display_name: 'Alice Ames', dn: 'CN=Alice Ames,OU=Users,DC=example,DC=com', policy: {id: '00000000-0000-0000-0000-0000000000b0', name: Everyone}, registration: registered, locked_until: null, attempts: 0, passcode_until: null, account: {locked: true, disabled: false, expired: false, must_change_password: false}, is_staff: false, caller: {state: to-verify, day: 20717, questions: [{name: answer-0, label: 'Which town were you born in?'}]}, tasks: [], workflows: [], events: [{at: 1790000000000, who: 'The helpdesk', what: 'Lock lifted'}]}]}
HelpedPerson.name: {description: 'DOMAIN\name, which finds the same person again.'}
HelpedPerson.guid: {$ref: '#/components/schemas/Id'}
HelpedPerson.dn: {$ref: '#/components/schemas/Name'}
HelpedPerson.registration: {description: 'State of the security questions. `other-methods`: the user has credentials instead. `foreign`: another program uses the attribute. `rewritten`: they were replaced outside this service. `outdated`: the user must choose new ones at the next password reset. `not-enough`: fewer than the policy asks for.'}
HelpedPerson.can_reset: {optional: true, description: 'Whether the user can pass the policy''s Forgot My Password.'}
HelpedPerson.methods_off: {description: 'The methods that only a passcode turns on again.'}
HelpedPerson.attempts: {description: 'Wrong ones that count.'}
HelpedPerson.credentials: {optional: true}
HelpedPerson.passcode_from: {description: 'When the passcode begins to work, if the policy delays it.'}
HelpedPerson.objection: {description: 'Present while the user''s report "This was not me" is open, and for at least seven days after it.'}
HelpedPerson.objection.credentials: {description: 'Those added from an hour before the notice until the objection or with an earlier passcode.'}
HelpedPerson.objection.has_spared_passcode: {description: 'Whether a passcode from before the objection still works.'}
HelpedPerson.objection.has_spared_approval: {description: 'Whether a request for approval from before the objection is still valid.'}
HelpedPerson.is_staff: {description: 'Whether the user is in a group of administrators or operators. Operators can then unlock self-service for them, and do nothing else. The same limit holds for a protected account.'}
HelpedPerson.tasks: {description: 'What may be done now, and has a use.'}
HelpedPerson.new_password: {description: 'Where one may be set.'}
HelpedPerson.new_password.rules: {description: 'For people.'}
HelpedPerson.events: {description: 'The latest ones, in English.'}
CallerCheck: {rust: CallerJson, description: 'Whether the caller is verified. `not-asked`, the policy leaves that to the operator; `to-verify`, ask these questions; `to-compare`, ask for the answers and compare them; `locked`, not before the person''s lock ends; `impossible`, too few questions are registered.'}
CallerCheck.state: {description: '`to-choose`: there are no questions to ask, but `methods`, `by_number` or `another_way`.'}
CallerCheck.methods: {minItems: 1, description: 'The methods that can verify this caller now.'}
CallerCheck.by_number: {description: 'The operator may ask for a number.'}
CallerCheck.number: {description: 'What the caller enters on the Self-Service site, within ten minutes.'}
CallerCheck.in_browser: {description: 'The caller is verified by a number. Only their browser gets a password or passcode, and `fields.new` is refused.'}
CallerCheck.another_way: {description: 'The operator may verify the caller in another way.'}
CallerCheck.approvable_tasks: {description: 'Present if another way needs a second person.'}
CallerCheck.approval: {description: 'The request of this operator, with the tasks that are not used yet.'}
CallerCheck.approval.details: {optional: true}
CallerCheck.approval.replaced: {description: 'The operator whose open request it has replaced.'}
CallerCheck.other_request: {description: 'The open request of another operator, which a new one replaces.'}
CallerCheck.questions.characters: {minItems: 1, items: {minimum: 1}, description: 'Only these characters of the answer, counted from 1 without its spaces.'}
HelpdeskTold: {rust: OutcomeJson}
HelpdeskTold.outcome: {description: '`step`: a method asks for more; `stopped`: a task of the workflow failed; `unknown`: the directory gave no answer.'}
HelpdeskTold.code: {pattern: '^PQ-[A-Z-]+$', description: 'Why, where it is not done.'}
HelpdeskTold.confirmed: {description: 'After a new password, an unlock, a forced change or enabling: whether the account was read again and is as requested. The text says if the user still cannot log on.'}
HelpdeskTold.text: {examples: ['The new password is set.'], description: 'The result, for the operator.'}
HelpdeskTold.steps: {minItems: 1, description: 'The tasks of a workflow.'}
HelpdeskTold.password: {description: 'A generated password. It is returned only this once.'}
HelpdeskTold.response: {description: 'Offline reset: what the caller types at the computer.'}
HelpdeskTold.passcode: {description: 'Returned only this once. Absent if the policy emails passcodes.'}
HelpdeskTold.passcode.text: {examples: ['01ZA4-56789']}
HelpdeskTold.proof: {$ref: '#/components/schemas/Carried'}
HelpdeskTold.run: {$ref: '#/components/schemas/Carried'}
HelpdeskTold.systems: {description: 'What each connected system did with the new password.'}
