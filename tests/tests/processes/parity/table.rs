//! Reads `jobs.txt`, whose first lines describe its format.

const VERDICTS: [&str; 3] = ["done", "warns", "refused"];
const INTERFACES: [&str; 3] = ["site", "cli", "api"];

pub(super) struct Job {
    pub(super) name: &'static str,
    /// The first word of each line, and the rest.
    lines: Vec<(&'static str, &'static str)>,
}

#[derive(Clone, Copy)]
pub(super) struct Case {
    pub(super) verdict: &'static str,
    pub(super) values: &'static str,
}

impl Job {
    pub(super) fn cases(&self) -> Vec<Case> {
        let cases = self.lines.iter().filter(|line| VERDICTS.contains(&line.0));
        cases.map(|&(verdict, values)| Case { verdict, values }).collect()
    }

    pub(super) fn interfaces(&self) -> Vec<&'static str> {
        let mut labels = Vec::new();
        for &(label, _) in &self.lines {
            if is_interface(label) && !labels.contains(&label) {
                labels.push(label);
            }
        }
        labels
    }

    pub(super) fn steps(&self, label: &str) -> Vec<&'static str> {
        self.lines.iter().filter(|line| line.0 == label).map(|line| line.1).collect()
    }

    pub(super) fn ignores(&self, fact: &str) -> bool {
        self.steps("ignore").into_iter().flat_map(words).any(|text| fact.contains(text))
    }
}

pub(super) fn jobs() -> Vec<Job> {
    let mut jobs: Vec<Job> = Vec::new();
    for line in include_str!("jobs.txt").lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (label, rest) = split_word(line);
        if label == "job" {
            jobs.push(Job { name: rest, lines: Vec::new() });
            continue;
        }
        let is_known =
            is_interface(label) || VERDICTS.contains(&label) || matches!(label, "given" | "state" | "ignore");
        assert!(is_known, "jobs.txt has an unknown line: {line}");
        jobs.last_mut().unwrap().lines.push((label, rest));
    }
    for job in &jobs {
        assert!(!job.cases().is_empty(), "{} needs a case", job.name);
        assert!(job.interfaces().len() > 1, "{} needs two interfaces", job.name);
    }
    jobs
}

fn is_interface(label: &str) -> bool {
    INTERFACES.iter().any(|&name| label.starts_with(name))
}

/// The first word, and the rest.
pub(super) fn split_word(text: &str) -> (&str, &str) {
    text.split_once(' ').unwrap_or((text, ""))
}

/// Splits at spaces, except between single quotes.
pub(super) fn words(text: &str) -> Vec<&str> {
    let parts = text.split('\'').zip([false, true].into_iter().cycle());
    parts
        .flat_map(|(part, is_quoted)| if is_quoted { vec![part] } else { part.split_whitespace().collect() })
        .collect()
}
