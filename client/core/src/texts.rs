//! The client's own texts in English, German and Arabic. Other languages get English.

use crate::language::Language;
use std::fmt::Display;

macro_rules! texts {
    ($($name:ident: $en:literal;)*) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum Text {
            $(#[doc = $en] $name,)*
        }

        impl Text {
            #[must_use]
            pub fn of(self, _language: &Language) -> &'static str {
                match self {
                    $(Self::$name => $en,)*
                }
            }
        }
    };
}

impl Text {
    /// The text with a value in the place of `{}`.
    pub fn with(self, language: &Language, value: impl Display) -> String {
        self.of(language).replace("{}", &value.to_string())
    }
}

texts! {
    Link: "Forgot My Password";
    OfflineReset: "Reset my password offline";
    Shortcut: "Password self-service";
    NoSite: "This computer does not know the address of the password site. Connect it to the company network, or call the helpdesk.";
    MustRegister: "Register now, so that you can reset your password yourself if you forget it.";
    MustUpdate: "Update your profile, so that you can still reset your password yourself.";
    OpenSite: "Open";
    Later: "Later";
    Continue: "Continue";
    Cancel: "Cancel";
    AskUser: "User name";
    AskResponse: "Response code";
    AskPassword: "New password";
    Scan: "Or scan this code with your phone.";
    Done: "Your new password now works on this computer.";
    Open: "On your phone or another device, open {} and reset your password.";
    OpenUnknown: "On your phone or another device, open the password site and reset your password.";
    Computer: "Computer: {}";
    Challenge: "Challenge: {}";
    MinutesLeft: "The challenge is valid for {} min. Do not restart the computer.";
    TurnedOff: "Offline reset is turned off on this computer. Connect it to the company network, or call the helpdesk.";
    NotEnrolled: "This computer is not set up for offline reset yet. Connect it to the company network, or call the helpdesk.";
    NeverLoggedOn: "This user has never logged on to this computer. Check the user name, or connect the computer to the company network.";
    Paused: "There were too many wrong tries. Wait {} min, then begin again.";
    WrongLength: "The response code has 12 letters and digits; you typed {}. Type it again.";
    Mistyped: "The code has a typing error. Compare it with the site and type it again.";
    ChallengeTyped: "That is the challenge. Enter it on the site, and type here the response code that the site shows.";
    NoPassword: "Type the new password that you set on the site.";
    NotReplaced: "The code was right, but this computer could not store the new password. Begin again, or call the helpdesk.";
    Broken: "Offline reset failed on this computer. Call the helpdesk; the reason is in the client's log.";
    Foreign: "This code is for another computer or another user, or was made with an earlier key.";
    OtherPassword: "This is not the password that you set on the site.";
    Used: "This challenge has already been used.";
    Expired: "The challenge for this code has expired.";
    Restarted: "The computer was restarted after it showed the challenge for this code.";
    ClockSetBack: "The computer's clock was set back after it showed the challenge for this code.";
    EndedByTries: "The challenge for this code ended after three wrong tries.";
    NewKey: "The computer renewed its key after it showed the challenge for this code.";
    TryResponse: "Get a code for your user name and the challenge shown here. Tries left: {}.";
    TryPassword: "Check the keyboard layout and type it again. Tries left: {}.";
    BeginAgain: "Begin again with a new challenge.";
    NoTriesLeft: "No tries are left. After a pause, begin again with a new challenge.";
}
