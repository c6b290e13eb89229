use std::fs;
use std::io::Read;
use std::process::Command;

use super::*;

const CHUNK: usize = 1 << 16;
const LENGTHS: [usize; 6] = [0, 1, CHUNK - 1, CHUNK, CHUNK + 1, 2 * CHUNK];

fn plain(length: usize) -> Vec<u8> {
    (0..=250).cycle().take(length).collect()
}

fn locked(bytes: &[u8], identity: &Identity) -> Vec<u8> {
    let mut out = encrypt(Vec::new(), Secret::Identity(identity)).unwrap();
    out.write_all(bytes).unwrap();
    out.finish().unwrap()
}

fn opened(file: &[u8], secret: Secret<'_>) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    decrypt(file, secret).ok()??.read_to_end(&mut bytes).ok()?;
    Some(bytes)
}

#[test]
fn only_the_same_identity_opens_a_file() {
    let [own, other] = [(); 2].map(|()| Identity::generate());
    let read_again = Identity::parse(&own.line()).unwrap();
    for bytes in LENGTHS.map(plain) {
        let file = locked(&bytes, &own);
        assert!(decrypt(file.as_slice(), Secret::Identity(&other)).unwrap().is_none());
        assert_eq!(opened(&file, Secret::Identity(&read_again)), Some(bytes));
    }
}

#[test]
fn every_changed_dropped_or_added_byte_is_noticed() {
    let identity = Identity::generate();
    let refuses = |file: &[u8]| opened(file, Secret::Identity(&identity)).is_none();
    let file = locked(b"rows", &identity);
    for at in 0..file.len() {
        let mut changed = file.clone();
        changed[at] ^= 1;
        assert!(refuses(&changed) && refuses(&file[..at]), "{at}");
    }
    let file = locked(&plain(2 * CHUNK), &identity);
    let (first, second) = (file.len() - 2 * (CHUNK + 16), file.len() - (CHUNK + 16));
    assert!(refuses(&file[..second]), "without the last chunk");
    assert!(refuses(&[&file[..first], &file[second..]].concat()), "without the first chunk");
    assert!(refuses(&[&file[..], &[0]].concat()), "with one more byte");
}

/// The program `age` 1.1.1 wrote this file.
#[test]
fn a_passphrase_opens_what_the_reference_program_wrote() {
    let file = include_bytes!("passphrase.age");
    let secret = Secret::Passphrase("six plain words make a passphrase");
    assert_eq!(opened(file, secret).unwrap(), b"keys\n");
}

#[test]
fn the_reference_program_reads_our_files_and_we_read_its_files() {
    if !testkit::has("age") {
        return;
    }
    let (folder, identity) = (tempfile::tempdir().unwrap(), Identity::generate());
    fs::write(folder.path().join("key"), identity.line()).unwrap();
    let age = |act: &str, input: &[u8]| {
        fs::write(folder.path().join("input"), input).unwrap();
        let mut age = Command::new("age");
        let done = age.args([act, "-i", "key", "input"]).current_dir(&folder).output().unwrap();
        assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
        done.stdout
    };
    for bytes in LENGTHS.map(plain) {
        assert_eq!(age("--decrypt", &locked(&bytes, &identity)), bytes);
        assert_eq!(opened(&age("--encrypt", &bytes), Secret::Identity(&identity)), Some(bytes));
    }
}
