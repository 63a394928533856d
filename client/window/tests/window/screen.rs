//! A login screen from `ops/rig/greeter.sh`, and a person in front of it.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Child, Command};
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tempfile::TempDir;

pub(crate) const LINK: &str = "passquorum link";
pub(crate) const WINDOW: &str = "passquorum window";
pub(crate) const GREETER: &str = "lightdm-gtk-greeter";

fn workspace() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn rig() -> Command {
    Command::new(workspace().join("ops/rig/greeter.sh"))
}

/// A folder with a new CA, and a certificate of it for localhost.
pub(crate) fn create_ca() -> TempDir {
    let dir = tempfile::tempdir().unwrap();
    assert!(rig().arg("certificate").arg(dir.path()).status().unwrap().success());
    dir
}

pub(crate) struct Screen {
    rig: Child,
    dir: TempDir,
}

impl Screen {
    /// Starts a screen that trusts the CA in `trusted`.
    pub(crate) fn start(trusted: &TempDir, url: &str, settings: &[(&str, &str)]) -> Self {
        let screen = Self::start_without_greeter(trusted, url, settings);
        screen.start_greeter();
        screen
    }

    /// The greeter's process runs, but shows nothing before `start_greeter`.
    pub(crate) fn start_without_greeter(trusted: &TempDir, url: &str, settings: &[(&str, &str)]) -> Self {
        let dir = tempfile::tempdir().unwrap();
        fs::write(dir.path().join("hold-greeter"), "").unwrap();
        fs::copy(trusted.path().join("ca.crt"), dir.path().join("ca.crt")).unwrap();
        fs::write(dir.path().join("link.json"), link(url).to_string()).unwrap();
        let mut rig = rig();
        rig.arg("serve").arg(dir.path()).env("RIG_WINDOW", env!("CARGO_BIN_EXE_passquorum-window"));
        Self { rig: rig.envs(settings.iter().copied()).spawn().unwrap(), dir }
    }

    pub(crate) fn start_greeter(&self) {
        fs::remove_file(self.dir.path().join("hold-greeter")).unwrap();
        self.until("the greeter has the keyboard", || self.has_keyboard(GREETER));
    }

    pub(crate) fn set_link(&self, link: &Value) {
        let new = self.dir.path().join("link.new");
        fs::write(&new, link.to_string()).unwrap();
        fs::rename(new, self.dir.path().join("link.json")).unwrap();
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.dir.path().join(name)).unwrap_or_default()
    }

    pub(crate) fn until(&self, what: &str, is_true: impl Fn() -> bool) {
        let start = Instant::now();
        while !is_true() {
            if start.elapsed() > Duration::from_secs(90) {
                self.save("failed");
                panic!("never: {what}\nwindows: {:?}\n{}", self.windows(), self.read("window.log"));
            }
            std::thread::park_timeout(Duration::from_millis(25));
        }
    }

    pub(crate) fn logged(&self, words: &str) -> usize {
        self.read("window.log").matches(words).count()
    }

    pub(crate) fn until_logged(&self, words: &str) {
        self.until(words, || self.logged(words) > 0);
    }

    fn on_display(&self, mut command: Command) -> String {
        let display = self.read("display");
        command.env("DISPLAY", display.trim()).env("XAUTHORITY", self.dir.path().join("xauthority"));
        if display.is_empty() {
            return String::new();
        }
        String::from_utf8_lossy(&command.output().unwrap().stdout).trim().to_owned()
    }

    /// Runs xdotool.
    pub(crate) fn act(&self, words: &str) -> String {
        let mut command = Command::new("xdotool");
        command.args(words.split(' '));
        self.on_display(command)
    }

    /// The names of the visible windows, sorted. One without a name counts too.
    pub(crate) fn windows(&self) -> Vec<String> {
        let root = self.act("search --maxdepth 0 --name .*");
        let all = self.act("search --onlyvisible --maxdepth 1 --name .*");
        let mut names: Vec<_> =
            all.lines().filter(|id| *id != root).map(|id| self.act(&format!("getwindowname {id}"))).collect();
        names.sort();
        names
    }

    pub(crate) fn shows(&self, names: &[&str]) -> bool {
        self.windows() == names
    }

    /// GTK gives the focus to a child without a name. The high bits of a window's number tell whose it is.
    pub(crate) fn has_keyboard(&self, window: &str) -> bool {
        let client = |words: &str| self.act(words).parse::<u32>().ok().map(|id| id >> 21);
        let owner = client(&format!("search --onlyvisible --name {}", window.replace(' ', ".")));
        owner.is_some() && owner == client("getwindowfocus -f")
    }

    /// Moves the pointer to a place in a window, and goes on with `then`.
    pub(crate) fn point(&self, window: &str, (x, y): (usize, usize), then: &str) {
        let name = window.replace(' ', ".");
        self.act(&format!("search --onlyvisible --name {name} mousemove --window %1 {x} {y} {then}"));
    }

    pub(crate) fn click_link(&self) {
        self.until("the link appears", || self.shows(&[GREETER, LINK]));
        self.point(LINK, (20, 15), "click 1");
    }

    pub(crate) fn open(&self) {
        self.click_link();
        self.until("the window has the keyboard", || {
            self.shows(&[GREETER, WINDOW]) && self.has_keyboard(WINDOW)
        });
    }

    pub(crate) fn until_closed(&self) {
        self.until("the greeter has the keyboard again", || {
            self.shows(&[GREETER, LINK]) && self.has_keyboard(GREETER)
        });
    }

    pub(crate) fn escape(&self) {
        self.act("key Escape");
        self.until_closed();
    }

    /// Logs on, and does `meanwhile` while the password is being checked.
    pub(crate) fn log_on(&self, meanwhile: impl FnOnce()) {
        let hold = self.dir.path().join("hold");
        fs::write(&hold, "").unwrap();
        let prompts = || self.read("log/lightdm.log").matches("Prompt greeter").count();
        self.until("the greeter asks for a name", || prompts() == 1);
        self.act("key a l i c e Tab");
        self.until("the greeter asks for a password", || prompts() == 2);
        self.act("key w o n d e r l a n d Return");
        self.until("the greeter sends the password", || self.dir.path().join("held").exists());
        meanwhile();
        fs::remove_file(hold).unwrap();
        self.until("the session starts", || self.dir.path().join("session").exists());
    }

    /// The user, name and PID namespace of each process of the rig.
    pub(crate) fn processes(&self) -> Vec<[String; 3]> {
        let all = Command::new("ps").args(["-eo", "pid=,ppid=,user=,pidns=,args="]).output().unwrap().stdout;
        let all = String::from_utf8_lossy(&all);
        let rows: Vec<Vec<_>> = all.lines().map(|line| line.split_whitespace().collect()).collect();
        let mut parents = vec![self.rig.id().to_string()];
        let mut found = Vec::new();
        while let Some(parent) = parents.pop() {
            for row in rows.iter().filter(|row| row[1] == parent) {
                parents.push(row[0].to_owned());
                found.push([row[2], row[4].rsplit('/').next().unwrap(), row[3]].map(str::to_owned));
            }
        }
        found
    }

    /// The files in the greeter's home that contain `text`.
    pub(crate) fn files_with(&self, text: &str) -> String {
        let found = Command::new("grep").args(["-rl", text]).arg(self.dir.path().join("home")).output();
        String::from_utf8_lossy(&found.unwrap().stdout).into_owned()
    }

    pub(crate) fn save(&self, name: &str) {
        let folder = workspace().join("target/screenshots");
        fs::create_dir_all(&folder).unwrap();
        let mut command = rig();
        command.arg("save").arg(folder.join(format!("login-{name}.png")));
        self.on_display(command);
    }
}

impl Drop for Screen {
    fn drop(&mut self) {
        let _ = self.rig.kill();
        let _ = self.rig.wait();
    }
}

pub(crate) fn link(url: &str) -> Value {
    json!({"url": url, "text": "Forgot my password", "proxy": null, "proxy_bypass": []})
}
