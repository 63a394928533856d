//! What a receiver gets for a batch, in the format that its webhook names.

use super::WebhookSender;
use super::batch::OutgoingBatch;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::AuditRecord;
use passquorum_domain::webhook::{RecordFormat, Webhook};
use passquorum_sites_engine::audit::siem;
use passquorum_sites_engine::audit::siem::{DisclosedData, SiemRecord, cef, ocsf, syslog};
use serde::Serialize;

const JSON_MEDIA_TYPE: &str = "application/json";
const TEXT_MEDIA_TYPE: &str = "text/plain; charset=utf-8";

pub(super) struct WebhookBody {
    pub(super) media_type: &'static str,
    pub(super) bytes: Vec<u8>,
}

/// Records in the same form as `GET /api/v1/audit`.
#[derive(Serialize)]
struct NativePayload<'a> {
    /// How many records before these the realm no longer stores, whether the webhook wanted them or not.
    missed: u64,
    records: &'a [&'a AuditRecord],
}

impl WebhookSender {
    pub(super) async fn render_body(
        &self,
        state: &RealmState,
        webhook: &Webhook,
        batch: &OutgoingBatch,
    ) -> WebhookBody {
        let missed = batch.missed;
        let natives: Vec<_> = batch.records.iter().map(|record| &record.native).collect();
        let format_record: fn(&SiemRecord) -> String = match webhook.format {
            RecordFormat::Native => {
                // JSON of records cannot fail: see `AuditRecord::expected_hash`.
                let bytes =
                    serde_json::to_vec(&NativePayload { missed, records: &natives }).unwrap_or_default();
                return WebhookBody { media_type: JSON_MEDIA_TYPE, bytes };
            }
            RecordFormat::Flat => SiemRecord::to_json_line,
            RecordFormat::Ocsf => ocsf::format_line,
            RecordFormat::Cef => cef::format_line,
        };
        let names = self.names.resolve(siem::users_to_name(&natives, &webhook.details)).await;
        let records = self.siem_records(batch, &DisclosedData { details: webhook.details.clone(), names });
        let joined = |separator| records.iter().map(format_record).collect::<Vec<_>>().join(separator);
        let (media_type, text) = match webhook.format {
            _ if webhook.url.is_syslog() => {
                let host = state.instance(self.node).map_or("", |instance| instance.name.as_str());
                (
                    TEXT_MEDIA_TYPE,
                    records
                        .iter()
                        .map(|record| {
                            syslog::format_frame(record, host, &format_record(record), webhook.line_feed)
                        })
                        .collect(),
                )
            }
            RecordFormat::Cef => (TEXT_MEDIA_TYPE, joined("\n") + "\n"),
            RecordFormat::Ocsf => (JSON_MEDIA_TYPE, format!("[{}]", joined(","))),
            RecordFormat::Native | RecordFormat::Flat => {
                (JSON_MEDIA_TYPE, format!(r#"{{"missed":{missed},"records":[{}]}}"#, joined(",")))
            }
        };
        WebhookBody { media_type, bytes: text.into_bytes() }
    }

    /// The records of a batch, after one for the gap before them: most formats have no other place for it.
    fn siem_records(&self, batch: &OutgoingBatch, disclosure: &DisclosedData) -> Vec<SiemRecord> {
        let gap = (batch.missed > 0).then(|| {
            SiemRecord::gap(batch.after.saturating_add(batch.missed), batch.missed, self.clock.now())
        });
        let records = batch.records.iter().map(|record| SiemRecord::new(record, disclosure));
        gap.into_iter().chain(records).collect()
    }
}
