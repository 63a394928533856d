//! Ready-made settings for the public forms of well-known services.

use super::{
    BodyEncoding, HttpMethod, MessageChannel, MessageProvider, NumberFormat, ProviderParameter,
    ProviderRequest,
};
use crate::policy::workflow::{Identifier, UserAttribute};
use crate::types::time::Span;

const TWILIO_URL: &str = "https://api.twilio.com/2010-04-01/Accounts/%USER%";
const TELESIGN_URL: &str = "https://rest-ww.telesign.com/v1";
const STARLING_TOKEN_URL: &str =
    "https://sts.cloud.oneidentity.com/auth/realms/StarlingClients/protocol/openid-connect/token";
const STARLING_URL: &str = "https://2faclient.cloud.oneidentity.com/v1";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProviderTemplate {
    TwilioSms,
    TwilioCall,
    VonageSms,
    InfobipSms,
    TelesignSms,
    TelesignCall,
    StarlingPush,
    StarlingCode,
}

impl ProviderTemplate {
    pub const ALL: [Self; 8] = [
        Self::TwilioSms,
        Self::TwilioCall,
        Self::VonageSms,
        Self::InfobipSms,
        Self::TelesignSms,
        Self::TelesignCall,
        Self::StarlingPush,
        Self::StarlingCode,
    ];

    /// Its name in forms and addresses. It is a valid [`Identifier`].
    #[must_use]
    pub fn key(self) -> &'static str {
        match self {
            Self::TwilioSms => "twilio_sms",
            Self::TwilioCall => "twilio_call",
            Self::VonageSms => "vonage_sms",
            Self::InfobipSms => "infobip_sms",
            Self::TelesignSms => "telesign_sms",
            Self::TelesignCall => "telesign_call",
            Self::StarlingPush => "starling_push",
            Self::StarlingCode => "starling_code",
        }
    }

    /// The name that administrators see.
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Self::TwilioSms => "Twilio: text message",
            Self::TwilioCall => "Twilio: call",
            Self::VonageSms => "Vonage: text message",
            Self::InfobipSms => "Infobip: text message",
            Self::TelesignSms => "TeleSign: text message",
            Self::TelesignCall => "TeleSign: call",
            Self::StarlingPush => "Starling 2FA: push notification",
            Self::StarlingCode => "Starling 2FA: code",
        }
    }

    /// The settings. They are valid once `user`, `password` and `sender_id` are entered, as far as the requests use them.
    #[must_use]
    pub fn to_provider(self, name: Identifier) -> MessageProvider {
        let defaults = MessageProvider {
            name,
            label: "Text message".to_owned(),
            channel: MessageChannel::Sms,
            user: String::new(),
            password: None,
            basic_authentication: true,
            token_url: None,
            token_scope: String::new(),
            sender_id: String::new(),
            authorities: String::new(),
            timeout: Span::seconds(10),
            user_attribute: parse_attribute("sAMAccountName"),
            phone_attributes: vec![parse_attribute("mobile")],
            registered_numbers: true,
            number_format: NumberFormat::Plain,
            country_code: None,
            allowed_prefixes: Vec::new(),
            message: String::new(),
            digits: 6,
            life: Span::minutes(5),
            start: self.start_request(),
            poll: None,
            check: None,
        };
        let call = |sms| MessageProvider {
            label: "Telephone call".to_owned(),
            channel: MessageChannel::Call,
            ..sms
        };
        let twilio = |defaults| MessageProvider { number_format: NumberFormat::Plus, ..defaults };
        match self {
            Self::TwilioSms => twilio(defaults),
            Self::TwilioCall => call(twilio(defaults)),
            Self::InfobipSms => MessageProvider { basic_authentication: false, ..defaults },
            Self::VonageSms | Self::TelesignSms => defaults,
            Self::TelesignCall => call(defaults),
            Self::StarlingPush => {
                let poll = ProviderRequest {
                    accepted: r#""status"\s*:\s*"approved""#.to_owned(),
                    refused: r#""status"\s*:\s*"(denied|expired)""#.to_owned(),
                    ..starling_request("ApprovalRequests/%REFERENCE%")
                };
                MessageProvider {
                    poll: Some(poll),
                    life: Span::minutes(2),
                    ..starling_provider(defaults, "Starling 2FA notification")
                }
            }
            Self::StarlingCode => {
                let check = ProviderRequest {
                    statuses: ["200", "401", "404"].map(str::to_owned).into(),
                    ..starling_request("Users/%ACCOUNT%/verify?tokenResponse=%CODE%")
                };
                MessageProvider { check: Some(check), ..starling_provider(defaults, "Starling 2FA code") }
            }
        }
    }

    fn start_request(self) -> ProviderRequest {
        let post = |url: &str, body: &str, accepted: &str| ProviderRequest {
            url: url.to_owned(),
            body: body.to_owned(),
            accepted: accepted.to_owned(),
            ..ProviderRequest::default()
        };
        match self {
            Self::TwilioSms => post(
                &format!("{TWILIO_URL}/Messages.json"),
                "To=%TO%&From=%SENDERID%&Body=%MESSAGE%",
                r#""status"\s*:\s*"(accepted|queued|sending|sent)""#,
            ),
            Self::TwilioCall => post(
                &format!("{TWILIO_URL}/Calls.json"),
                "To=%TO%&From=%SENDERID%&Twiml=%3CResponse%3E%3CSay+loop%3D%223%22+language%3D%22%LANGUAGE%%22%3E%MESSAGE%%3C%2FSay%3E%3C%2FResponse%3E",
                r#""status"\s*:\s*"(queued|ringing|in-progress)""#,
            ),
            // The answer has a status for each part of a long message.
            Self::VonageSms => ProviderRequest {
                refused: r#""status"\s*:\s*"[1-9]"#.to_owned(),
                ..post(
                    "https://rest.nexmo.com/sms/json",
                    "from=%SENDERID%&to=%TO%&type=unicode&text=%MESSAGE%",
                    r#""status"\s*:\s*"0""#,
                )
            },
            Self::InfobipSms => ProviderRequest {
                headers: vec!["Authorization: App %PASS%".to_owned(), "Accept: application/json".to_owned()],
                encoding: BodyEncoding::Json,
                ..post(
                    "https://api.infobip.com/sms/3/messages",
                    r#"{"messages":[{"sender":"%SENDERID%","destinations":[{"to":"%TO%"}],"content":{"text":"%MESSAGE%"}}]}"#,
                    r#""groupName"\s*:\s*"(PENDING|DELIVERED)""#,
                )
            },
            Self::TelesignSms => post(
                &format!("{TELESIGN_URL}/messaging"),
                "phone_number=%TO%&message=%MESSAGE%&message_type=OTP",
                r#""code"\s*:\s*(200|203|290|291|292)\b"#,
            ),
            Self::TelesignCall => post(
                &format!("{TELESIGN_URL}/verify/call"),
                "phone_number=%TO%&ucid=PWRT&verify_code=%CODE%&language=%LANGUAGE%",
                r#""code"\s*:\s*(100|103)\b"#,
            ),
            Self::StarlingPush => ProviderRequest {
                method: HttpMethod::Post,
                encoding: BodyEncoding::Json,
                body: r#"{"message":"%MESSAGE%","secondsToExpire":120,"details":{"Number":"%NUMBER%"}}"#
                    .to_owned(),
                reference: r#""id"\s*:\s*"([^"]+)""#.to_owned(),
                ..starling_request("Users/%ACCOUNT%/approvalrequests")
            },
            Self::StarlingCode => ProviderRequest::default(),
        }
    }
}

impl MessageProvider {
    /// Whether its vendor refuses codes of this length.
    #[must_use]
    pub fn has_too_many_digits(&self) -> bool {
        self.start.url.contains("telesign.com/v1/verify/call") && self.digits > 7
    }

    /// What its vendor is known to do with these settings, as the end of a sentence. They stay valid, since realms have stored them.
    #[must_use]
    pub fn known_problem(&self) -> Option<&'static str> {
        let url_contains = |part: &str| self.requests().any(|request| request.url.contains(part));
        let is_call = url_contains("/Calls.json") || url_contains("telesign.com/v1/verify/call");
        if self.has_too_many_digits() {
            Some("makes codes of more than 7 digits, which TeleSign refuses for a call")
        } else if url_contains(STARLING_URL) && self.token_url.is_none() {
            Some("sends a stored token, so right codes count as wrong once it has expired")
        } else if is_call && !self.uses(ProviderParameter::Language) {
            Some("names no language, so an English voice reads every text")
        } else if url_contains("rest.nexmo.com") && self.start.refused.is_empty() {
            Some("takes a message for sent although a part of it has failed")
        } else if url_contains("infobip.com/sms/2/") {
            Some("uses version 2 of Infobip's API, which version 3 has replaced")
        } else {
            None
        }
    }
}

/// Starling knows users by an id of its own, which the directory has to hold.
fn starling_provider(defaults: MessageProvider, label: &str) -> MessageProvider {
    MessageProvider {
        label: label.to_owned(),
        channel: MessageChannel::Push,
        token_url: STARLING_TOKEN_URL.parse().ok(),
        user_attribute: parse_attribute("extensionAttribute1"),
        phone_attributes: Vec::new(),
        registered_numbers: false,
        ..defaults
    }
}

fn starling_request(path: &str) -> ProviderRequest {
    ProviderRequest {
        method: HttpMethod::Get,
        url: format!("{STARLING_URL}/{path}"),
        ..ProviderRequest::default()
    }
}

#[expect(clippy::expect_used, reason = "the names are constants, and a test builds every template")]
fn parse_attribute(name: &'static str) -> UserAttribute {
    name.parse().expect("a readable attribute")
}
