//! The metrics, and the alert rules, the dashboard and the manual that name them.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use engine::status::{Journal, LastRun, Refused, RunLock, RunState};
use jiff::Timestamp;

use super::raw::{basic, request};
use super::serving::Serving;

const ALERTS: &str = include_str!("../../../../packaging/monitoring/alerts.yml");
const DASHBOARD: &str = include_str!("../../../../packaging/monitoring/dashboard.json");
const MANUAL: &str = include_str!("../../../../docs/monitoring.md");

fn names(text: &str) -> BTreeSet<&str> {
    let words = text.split(|it: char| !it.is_ascii_alphanumeric() && it != '_');
    words.filter(|it| it.starts_with("quorate_")).collect()
}

fn scrape(serving: &Serving) -> String {
    let head = format!("GET /metrics HTTP/1.1\r\n{}", basic("engineer"));
    String::from_utf8(request(serving.http, &head, b"").body).unwrap()
}

#[test]
fn rules_dashboard_and_manual_name_the_metrics_that_are_served() {
    let serving = Serving::new();
    let (instance, then) = (&serving.operator.instance, Timestamp::from_second(1_000).unwrap());
    let journal = Journal {
        last_run: Some(LastRun { started: then, finished: None, state: RunState::Running }),
        last_success: Some(then),
        refused: vec![Refused { folder: "/secret".to_owned(), code: "I21".to_owned() }],
        ..Journal::default()
    };
    journal.write(instance, &RunLock::take(instance).unwrap()).unwrap();
    let text = scrape(&serving);
    let samples: Vec<&str> = text.lines().filter(|it| !it.starts_with('#')).collect();
    for sample in ["quorate_run_state{state=\"interrupted\"} 1", "quorate_deliveries_refused 1"] {
        assert!(samples.contains(&sample), "{text}");
    }
    assert!(!text.contains("secret"), "{text}");
    let samples = samples.join("\n");
    let served = names(&samples);
    // A new metric must be added to the manual, which says what it may reveal.
    assert_eq!(served, names(MANUAL));
    for file in [ALERTS, DASHBOARD] {
        assert_eq!(names(file).difference(&served).next(), None);
    }
    serde_json::from_str::<serde_json::Value>(DASHBOARD).unwrap();

    fs::write(instance.root.join("run/journal.json"), "{").unwrap();
    let text = scrape(&serving);
    assert!(
        text.contains("quorate_status_readable 0") && text.contains("quorate_answering"),
        "{text}"
    );
}

#[test]
fn promtool_accepts_the_rules_and_each_fires_in_its_test() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../packaging/monitoring");
    let tests = fs::read_to_string(folder.join("alerts.test.yml")).unwrap();
    for alert in ALERTS.lines().filter_map(|it| it.trim().strip_prefix("- alert: ")) {
        assert!(tests.contains(&format!("- alertname: {alert}\n")), "{alert} has no test");
    }
    if !testkit::has("promtool") {
        return;
    }
    for arguments in [["check", "rules", "alerts.yml"], ["test", "rules", "alerts.test.yml"]] {
        let output =
            Command::new("promtool").args(arguments).current_dir(&folder).output().unwrap();
        assert!(output.status.success(), "{output:?}");
    }
}
