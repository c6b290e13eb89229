//! A disk that fills at any step costs no budget: the repeat has the one charge, and the files of an undisturbed run.

use super::*;
use crate::run::execution::sealed_result::{Recording, Reservation};

/// Every file of the folders that can be read, by its path.
fn contents(world: &World<'_>) -> BTreeMap<PathBuf, Vec<u8>> {
    let files = world.listed().into_iter().flat_map(|folder| world.disk.list(&folder).unwrap());
    files.map(|file| (file.clone(), world.disk.read(&file).unwrap())).collect()
}

#[test]
fn a_release_or_answer_on_a_disk_that_fills_at_any_step_is_paid_once_and_identical() {
    let codes = codes();
    for product in ["residents", QUESTION] {
        let calm = World::new(0, &codes);
        calm.live(None, &[product]);
        let mut kept = 0;
        for step in 0..calm.disk.steps() {
            let world = World::new(0, &codes);
            world.live(Some(full_from(step)), &[product]);
            kept += usize::from(SealedResult::id_in(&world.disk, Path::new("data")).is_some());
            // The first repeat finds the disk still full.
            world.live(Some(full_from(0)), &[product]);
            world.live(None, &[product]);
            assert_eq!(contents(&world), contents(&calm), "{product}, step {step}");
            assert_eq!(
                world.open().unwrap().history().charged().len(),
                1,
                "{product}, step {step}"
            );
            assert_eq!(world.witness.lock().unwrap().draws.values().sum::<u32>(), 1);
            assert!(world.disk.list(Path::new("data/sealed")).is_err(), "{product}, step {step}");
        }
        assert!(
            kept > 10,
            "{product}: only {kept} steps lie between the charge and the publication"
        );
    }
}

/// A world whose one charge has its result sealed, and no folder.
fn interrupted(codes: &Codes) -> (World<'_>, SealedResult) {
    let sealed_at = |step| {
        let world = World::new(0, codes);
        world.live(Some(full_from(step)), &["residents"]);
        world.disk.restart(None);
        let result = SealedResult::read(&world.disk, Path::new("data")).unwrap()?;
        Some((world, result))
    };
    (0..200).find_map(sealed_at).unwrap()
}

#[test]
fn a_sealed_result_that_waits_for_an_officer_is_held_and_not_published() {
    let codes = codes();
    let ((world, mut result), root) = (interrupted(&codes), Path::new("data"));
    result.destination.folder = "held".into();
    result.destination.recording = Recording::Hold;
    SealedResult::discard(&world.disk, root).unwrap();
    Reservation::make(&world.disk, root, 0).unwrap().seal(&result).unwrap();
    let ledger = world.open_to_release().unwrap();
    assert!(matches!(ledger.history().charged()[0].state, State::Held(_)));
    assert_eq!(world.listed(), Vec::<PathBuf>::new());
    assert_eq!(world.disk.list(Path::new("data/held")).unwrap().len(), 1);
}

#[test]
fn a_sealed_result_is_published_only_under_the_charge_of_its_plan() {
    let codes = codes();
    let (world, mut result) = interrupted(&codes);
    result.manifest.plan_hash = "of a ledger that was replaced".to_owned();
    let mut ledger = world.open().unwrap();
    result.deliver(&world.disk, Path::new("data"), &mut ledger, "1970-01-01T00:00:00Z").unwrap();
    assert_eq!(world.listed(), Vec::<PathBuf>::new());
}
