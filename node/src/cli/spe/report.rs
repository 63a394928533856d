//! The report of `computer diagnose`: the steps in order, each with a verdict, and for each fault its name and remedy.

use serde::Serialize;
use std::fmt;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum DiagnosisStage {
    Settings,
    /// Finding the domain controllers.
    Controllers,
    /// Signing in to a domain controller.
    SignIn,
    Points,
    /// Whether the user has to register.
    Registration,
    /// Which URL the client uses.
    Choice,
    Proxy,
    /// Resolving the host name.
    Name,
    /// TCP.
    Connection,
    /// TLS and the certificate.
    Certificate,
    Redirects,
    Page,
    /// Which nodes answer repeated requests.
    Balancer,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum StepVerdict {
    Good,
    /// The client continues, but an administrator should look at it.
    Doubtful,
    /// The client cannot continue here.
    Wrong,
    Skipped,
}

macro_rules! faults {
    ($($name:ident = $code:literal, $remedy:literal;)*) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
        #[serde(rename_all = "kebab-case")]
        pub enum Fault {
            $(#[doc = $remedy] $name,)*
        }

        impl Fault {
            #[must_use]
            pub fn code(self) -> &'static str {
                match self { $(Self::$name => $code),* }
            }

            #[must_use]
            pub fn remedy(self) -> &'static str {
                match self { $(Self::$name => $remedy),* }
            }
        }
    };
}

faults! {
    ControllersUnknown = "controllers-unknown", "Make the client's DNS servers resolve the domain, or name a domain controller with --server.";
    ControllerUnreachable = "controller-unreachable", "Start the domain controller, or open port 636 to it.";
    ControllerUntrusted = "controller-untrusted", "Pass the CA of the controller's certificate with --authorities, or issue the controller a certificate for the requested name.";
    SignInRefused = "sign-in-refused", "Enter the name and password of an account of this domain. Any account that can read the directory will do.";
    PointsUnreadable = "points-unreadable", "Give the account read access below CN=One Identity,CN=System.";
    NoPoint = "no-point", "Let the realm publish service connection points, or give clients a URL by group policy.";
    PointStale = "point-stale", "Delete the object if its server no longer exists (ADSI Edit, attribute keywords). Otherwise find out why its server does not refresh it.";
    PointInFuture = "point-in-future", "Correct the clock of its server and let the server publish the object again, or delete the object. Clients prefer it to every correct one.";
    PointUnreadable = "point-unreadable", "Delete the object, or correct CONFIGURATION.SERVER_URLS and CONFIGURATION.TIME_STAMP in its attribute keywords.";
    ForeignPointNewer = "foreign-point-newer", "Delete the other product's object, or set the realm affinity of clients to this realm.";
    RealmUnknown = "realm-unknown", "Correct the realm affinity in group policy. passquorum directory point list shows the realm's id in the names of its points.";
    AllPointsUnfit = "all-points-unfit", "Fix the problem that is reported for each point above.";
    NoUrl = "no-url", "Let the realm publish service connection points, or give clients a URL by group policy.";
    UrlInvalid = "url-invalid", "Change this URL to https://HOST/PMUser/: on the Cluster page if it comes from a service connection point, otherwise in group policy.";
    UrlInClear = "url-in-clear", "Change this URL to https://, on the Cluster page or in group policy.";
    ProxySettingsWrong = "proxy-settings-wrong", "Enter the proxy server as http://HOST:PORT, or enter the address of its script.";
    ProxyScriptUnreadable = "proxy-script-unreadable", "Make the script readable without a password at the address in group policy, or enter the proxy server itself.";
    ProxyScriptAssumed = "proxy-script-assumed", "If clients must not depend on the script, enter the proxy server itself in group policy.";
    ProxyUnreachable = "proxy-unreachable", "Correct the proxy server in group policy, or start it.";
    ProxyAuthentication = "proxy-authentication", "No user is signed in at the logon screen. Let the proxy allow anonymous access to this host, or let clients bypass the proxy.";
    ProxyRefused = "proxy-refused", "Let the proxy allow CONNECT to this host and port, or let clients bypass the proxy.";
    NameUnresolved = "name-unresolved", "Correct the host name in this URL (on the Cluster page or in group policy), or add the host name to DNS.";
    Unreachable = "unreachable", "Start the site or the load balancer, correct the port, or open the port in the firewall.";
    CertificateExpired = "certificate-expired", "Renew the certificate with passquorum node renew, or replace your own certificate in site.certificate or in the load balancer.";
    CertificateNotYetValid = "certificate-not-yet-valid", "Correct the clock of this host, or have the certificate reissued.";
    CertificateWrongName = "certificate-wrong-name", "Have the certificate reissued for the host in the URL, or use a URL with a host that the certificate names.";
    CertificateUnknownAuthority = "certificate-unknown-authority", "Make clients trust the CA (group policy, Trusted Root Certification Authorities), and let the server send its intermediate certificates.";
    CertificateRefused = "certificate-refused", "Have the certificate reissued as a web server certificate.";
    TlsFailed = "tls-failed", "Enable TLS 1.2 or 1.3 on this port of the server.";
    NoHttp = "no-http", "Find out which program listens on this port. It does not speak HTTP.";
    RedirectElsewhere = "redirect-elsewhere", "Let the site redirect only within its own host, or publish the URL of the other host.";
    RedirectLoop = "redirect-loop", "Correct the redirects of the load balancer or the site.";
    SiteNotReady = "site-not-ready", "The node answers, but cannot serve at the moment. See passquorum status.";
    NoNodeBehind = "no-node-behind", "Start the nodes, and check their addresses in the load balancer.";
    NodeMissing = "node-missing", "Start the node, and check its address in the load balancer. If the node is gone for good, run passquorum node remove.";
    Uneven = "uneven", "Check each address in the load balancer: one of them is not a node of this realm, or cannot serve.";
    Stranger = "stranger", "Delete the service connection point or correct the URL. Another program answers at this address.";
    TaskMissing = "task-missing", "Enable Forgot my password in a policy.";
}

impl Fault {
    /// Whether the client may succeed later without a repair by an administrator.
    #[must_use]
    pub fn is_temporary(self) -> bool {
        matches!(self, Self::ControllerUnreachable | Self::SiteNotReady | Self::NoNodeBehind)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DiagnosisStep {
    pub stage: DiagnosisStage,
    /// The URL or the object that it is about.
    #[serde(rename = "about", skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    pub verdict: StepVerdict,
    #[serde(rename = "saw")]
    pub detail: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fault: Option<Fault>,
    #[serde(rename = "mend", skip_serializing_if = "Option::is_none")]
    pub remedy: Option<&'static str>,
}

#[derive(Debug, Default, Serialize)]
pub struct DiagnosisReport {
    /// The URL of the page that a client reaches.
    pub url: Option<String>,
    pub steps: Vec<DiagnosisStep>,
}

impl DiagnosisReport {
    fn add_step(
        &mut self,
        stage: DiagnosisStage,
        subject: Option<&str>,
        verdict: StepVerdict,
        detail: String,
        fault: Option<Fault>,
    ) {
        let remedy = fault.map(Fault::remedy);
        self.steps.push(DiagnosisStep {
            stage,
            subject: subject.map(str::to_owned),
            verdict,
            detail,
            fault,
            remedy,
        });
    }

    pub(super) fn pass(&mut self, stage: DiagnosisStage, subject: Option<&str>, detail: impl Into<String>) {
        self.add_step(stage, subject, StepVerdict::Good, detail.into(), None);
    }

    pub(super) fn skip(&mut self, stage: DiagnosisStage, detail: impl Into<String>) {
        self.add_step(stage, None, StepVerdict::Skipped, detail.into(), None);
    }

    pub(super) fn warn(
        &mut self,
        stage: DiagnosisStage,
        subject: Option<&str>,
        fault: Fault,
        detail: impl Into<String>,
    ) {
        self.add_step(stage, subject, StepVerdict::Doubtful, detail.into(), Some(fault));
    }

    pub(super) fn fail(
        &mut self,
        stage: DiagnosisStage,
        subject: Option<&str>,
        fault: Fault,
        detail: impl Into<String>,
    ) {
        self.add_step(stage, subject, StepVerdict::Wrong, detail.into(), Some(fault));
    }

    fn failures(&self) -> impl Iterator<Item = Fault> {
        self.steps.iter().filter(|step| step.verdict == StepVerdict::Wrong).filter_map(|step| step.fault)
    }

    /// Whether a client reaches the page without any fault on its way.
    #[must_use]
    pub fn is_ok(&self) -> bool {
        self.url.is_some() && self.failures().next().is_none()
    }

    /// Whether a client fails now but may succeed later.
    #[must_use]
    pub fn is_temporary(&self) -> bool {
        !self.is_ok() && self.failures().next().is_some() && self.failures().all(Fault::is_temporary)
    }
}

impl fmt::Display for DiagnosisStage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            Self::Settings => "settings",
            Self::Controllers => "controllers",
            Self::SignIn => "sign-in",
            Self::Points => "points",
            Self::Registration => "profile",
            Self::Choice => "choice",
            Self::Proxy => "proxy",
            Self::Name => "name",
            Self::Connection => "connection",
            Self::Certificate => "certificate",
            Self::Redirects => "redirects",
            Self::Page => "page",
            Self::Balancer => "balancer",
        })
    }
}

impl fmt::Display for DiagnosisStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let verdict = match self.verdict {
            StepVerdict::Good => "ok",
            StepVerdict::Doubtful => "doubtful",
            StepVerdict::Wrong => "ERROR",
            StepVerdict::Skipped => "skipped",
        };
        write!(f, "{verdict:<8}  {:<11}  ", self.stage)?;
        if let Some(subject) = &self.subject {
            write!(f, "{subject}: ")?;
        }
        f.write_str(&self.detail)?;
        if let (Some(fault), Some(remedy)) = (self.fault, self.remedy) {
            write!(f, "\n{:23}{}: {remedy}", "", fault.code())?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_result_depends_only_on_faults_with_the_verdict_wrong() {
        let mut report = DiagnosisReport { url: Some("https://a/".to_owned()), steps: Vec::new() };
        report.pass(DiagnosisStage::Page, None, "ours");
        report.warn(DiagnosisStage::Points, Some("CN=x"), Fault::PointStale, "old");
        assert!(report.is_ok() && !report.is_temporary());
        report.fail(DiagnosisStage::Page, None, Fault::SiteNotReady, "503");
        assert!(!report.is_ok() && report.is_temporary());
        report.fail(DiagnosisStage::Name, None, Fault::NameUnresolved, "no such host");
        assert!(!report.is_ok() && !report.is_temporary());
        let json = serde_json::to_value(&report).unwrap();
        assert_eq!(json["steps"][3]["fault"], Fault::NameUnresolved.code());
        assert!(report.steps[1].to_string().contains("point-stale: Delete the object"));
    }
}
