//! The files and the enrolment of a computer with an open challenge, as a release wrote them; see
//! `tests/golden/README.md`.

use super::*;
use std::fs;

const RELEASES: [&str; 5] = ["13072faf", "8474ecdc", "0df1c4b8", "0e2f6011", "66eb5fee"];
const FILES: [&str; 3] = ["state/keys.json", "state/challenges.json", "public/site.json"];
const NEW: &str = "correct horse ü";

fn golden(release: &str, name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR"))
        .join("../../tests/golden")
        .join(release)
        .join("client")
        .join(name)
}

fn read(release: &str, name: &str) -> String {
    fs::read_to_string(golden(release, name)).unwrap()
}

/// The link of the QR code, and the realm's response to it.
fn dialogue(world: &mut World) -> String {
    let ChallengePrompt { challenge, link, .. } = world.begin();
    let response = world.pairing_at_realm(challenge).unwrap().derive_response(challenge, ALICE, NEW).unwrap();
    format!("{}\n{response}\n", link.unwrap())
}

#[test]
fn client_output_matches_each_releases_golden_files() {
    let mut world = World::enrolled();
    let mut written = vec![
        ("dialogue.txt", dialogue(&mut world)),
        ("enrolment.txt", world.directory.texts(ENROLMENT, "keywords").join("\n") + "\n"),
    ];
    written.extend(FILES.map(|name| (name, fs::read_to_string(world.laptop.path(name)).unwrap())));
    for (name, text) in written {
        if let Ok(release) = std::env::var("PASSQUORUM_RELEASE") {
            fs::create_dir_all(golden(&release, name).parent().unwrap()).unwrap();
            fs::write(golden(&release, name), &text).unwrap();
        }
        for release in RELEASES {
            assert_eq!(text, read(release, name), "{release}/{name}");
        }
    }
}

#[test]
fn a_reset_that_a_release_began_is_answered_and_finished() {
    for release in RELEASES {
        let mut world = World::new();
        // New keys or challenges would differ from the released ones.
        world.laptop.hardware.draws.set(8);
        for name in FILES {
            fs::create_dir_all(world.laptop.path(name).parent().unwrap()).unwrap();
            fs::write(world.laptop.path(name), read(release, name)).unwrap();
        }
        world.directory.set(
            ENROLMENT,
            "keywords",
            &read(release, "enrolment.txt").lines().collect::<Vec<_>>(),
        );
        assert_eq!(
            world.laptop.store.load_site_cache().unwrap().point_urls,
            ["https://r.corp.example:8443/PMUser/"]
        );

        let released = read(release, "dialogue.txt");
        assert_eq!(dialogue(&mut world), released);
        let client = world.laptop.client();
        let response =
            client.check_response(&mut world.cache, "alice", released.lines().last().unwrap()).unwrap();
        assert_eq!(client.finish_reset(&mut world.cache, "alice", response, NEW), Ok(()));
        assert_eq!(world.cache.logons["alice"].1, NEW);
    }
}
