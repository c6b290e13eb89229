//! What an auditor or a witness reads of a register: keys, tiles, checkpoints, proofs, entries and release folders.
//!
//! The first part of an input names the reader. The target plays a dishonest operator, who signs whatever the fuzzer
//! writes: otherwise every input would end at a signature.

#![no_main]

use std::sync::LazyLock;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use ed25519_dalek::{Signer, SigningKey};
use libfuzzer_sys::fuzz_target;
use register::{
    CHECKPOINT, Checkpoint, Cosigner, Files, Growth, Inclusion, Invalid, Key, Leaf, Log, MANIFEST,
    PROOF, Role, Tile, Trust, bundle, check_release, proof_of,
};
use sha2::{Digest, Sha256};

#[path = "shared/digests.rs"]
mod digests;
#[path = "shared/parts.rs"]
mod parts;

const ORIGIN: &str = "register.example";

static OPERATOR: LazyLock<Operator> = LazyLock::new(Operator::new);

static WITNESS: LazyLock<Cosigner> =
    LazyLock::new(|| Cosigner::new("witness.example", &[2; 32]).expect("the name is valid"));

fuzz_target!(|data: &[u8]| {
    // The files of a register are bytes; everything else is text.
    if let [b"register", entries, path, bytes] = parts::split(data)[..] {
        return changed_register(&String::from_utf8_lossy(entries), path, bytes);
    }
    match parts::texts(data).as_deref() {
        Some(["key", text]) => key(text),
        Some(["tile", path]) => tile(path),
        Some(["checkpoint", body, signatures]) => checkpoint(body, signatures),
        Some(["inclusion", head, body]) => inclusion(head, body),
        Some(["growth", head, earlier, newer]) => growth(head, earlier, newer),
        Some(["entries", lines]) => entries(lines),
        Some(["folder", lines, manifest, files @ ..]) => release(lines, manifest, files, false),
        Some(["files", lines, manifest, files @ ..]) => release(lines, manifest, files, true),
        _ => {}
    }
});

fn key(text: &str) {
    for role in [Role::Log, Role::Witness] {
        if let Some(key) = accepted(Key::parse(text, role)) {
            assert_eq!(Key::parse(&key.to_string(), role), Ok(key));
        }
    }
}

fn tile(path: &str) {
    let Some(tile) = Tile::parse(path) else { return };
    assert_eq!(tile.to_string(), path);
    assert_eq!(tile.is_partial(), tile.range().count() < 256);
}

/// A signed checkpoint with further lines of signatures, which are also read as the response of a witness.
fn checkpoint(body: &str, signatures: &str) {
    let note = OPERATOR.sign(body) + signatures;
    let Some(mut checkpoint) = accepted(Checkpoint::open(note.as_bytes(), &OPERATOR.key)) else {
        return;
    };
    let written = checkpoint.note();
    assert_eq!(Checkpoint::open(written.as_bytes(), &OPERATOR.key).as_ref(), Ok(&checkpoint));
    assert_eq!(Checkpoint::claimed_origin(note.as_bytes()).as_deref(), Some(ORIGIN));
    assert!(!checkpoint.cosigners().contains(&ORIGIN));
    assert_eq!(checkpoint.cosigned_at(WITNESS.key()), None, "a cosignature was forged");

    let response = signatures.to_owned() + &WITNESS.cosign(&checkpoint, 7);
    if accepted(checkpoint.add_cosignature(&response, WITNESS.key())).is_some() {
        assert_eq!(checkpoint.cosigned_at(WITNESS.key()), Some(7));
    }
}

/// Any index and any hashes, under a signed checkpoint of any size.
fn inclusion(head: &str, body: &str) {
    let proof = format!("{head}\n{}", OPERATOR.sign(body));
    if let Some(proven) = accepted(Inclusion::open(proof.as_bytes(), &OPERATOR.key)) {
        assert!(proven.leaf.index < proven.checkpoint.size());
    }
}

/// What a witness is asked to cosign, after it has seen an earlier checkpoint.
fn growth(head: &str, earlier: &str, newer: &str) {
    let request = format!("{head}\n{}", OPERATOR.sign(newer));
    let Some(growth) = Growth::parse(request.as_bytes()) else { return };
    let Some(newer) = accepted(Checkpoint::open(growth.note, &OPERATOR.key)) else { return };
    let earlier = accepted(Checkpoint::open(OPERATOR.sign(earlier).as_bytes(), &OPERATOR.key));
    if growth.connects(earlier.as_ref(), &newer) {
        assert!(earlier.is_none_or(|earlier| earlier.size() <= newer.size()), "the log shrank");
    }
}

/// A register with an entry for each line.
fn entries(lines: &str) {
    let Some(log) = Tree::of_lines(lines).and_then(|tree| tree.read_back()) else { return };
    assert!(log.extends(&log.checkpoint));
    accepted(log.spending());
    log.leaves.iter().for_each(|leaf| assert_printable(&leaf.to_string()));

    let rewritten: Vec<String> = log.leaves.iter().map(Leaf::to_json).collect();
    // An entry may grow beyond what a bundle holds, since a control character is replaced by three bytes.
    if let Some(tree) = Tree::of_lines(&rewritten.join("\n")) {
        assert_eq!(tree.read_back().map(|log| log.leaves), Some(log.leaves));
    }
}

/// The same with one file replaced or added.
fn changed_register(lines: &str, path: &[u8], bytes: &[u8]) {
    let Some(tree) = Tree::of_lines(lines) else { return };
    let (mut files, path) = (tree.files(), String::from_utf8_lossy(path));
    let is_changed_tile =
        Tile::parse(&path).is_some() && files.get(&path).is_some_and(|before| before != bytes);
    files.insert(path, bytes);
    let log = accepted(Log::read(&files, &OPERATOR.key));
    assert!(!is_changed_tile || log.is_none(), "a changed tile was accepted");
}

/// A release whose entry is the last line, proven as a folder or by a proof beside each file.
fn release(lines: &str, manifest: &str, files: &[&str], has_proof_per_file: bool) {
    let files = digests::named_files(files);
    let manifest = digests::fill_in(manifest, &files);
    let lines = digests::fill_in(lines, &[(MANIFEST, &manifest)]);
    let Some(tree) = Tree::of_lines(&lines) else { return };
    let Some(proof) = tree.proof_of_last(has_proof_per_file.then_some(&manifest)) else { return };

    let mut folder = Files::default();
    // Each proof costs a signature check, and two reach everything.
    for (name, _) in files.iter().take(2).filter(|_| has_proof_per_file) {
        folder.insert(proof_of(name), proof.as_str());
    }
    if !has_proof_per_file {
        folder.insert(PROOF, proof);
        folder.insert(MANIFEST, manifest);
    }
    files.iter().for_each(|(name, content)| folder.insert(*name, *content));

    let trust = Trust { key: &OPERATOR.key, witnesses: &[], register: Some(&tree.files()) };
    let report = check_release(&folder, trust);
    let text = report.to_string();
    text.split('\n').for_each(assert_printable);
    // A stranger's text must not add a line, which could pass for a verdict.
    assert_eq!(text.lines().count(), 1 + report.checks.len() + report.uncovered.len());
    drop(report.to_json());
}

/// What a reader accepted. A refusal is shown on a terminal, so it must be printable.
fn accepted<T>(result: Result<T, Invalid>) -> Option<T> {
    result.map_err(|refusal| assert_printable(&refusal.to_string())).ok()
}

fn assert_printable(text: &str) {
    assert!(!text.contains(char::is_control), "{text:?}");
}

/// The keys of the log. Source: C2SP signed-note.
struct Operator {
    secret: SigningKey,
    key_id: [u8; 4],
    key: Key,
}

impl Operator {
    fn new() -> Self {
        let secret = SigningKey::from_bytes(&[1; 32]);
        let public = [&[1][..], secret.verifying_key().as_bytes()].concat();
        let [a, b, c, d, ..] = sha256(&[ORIGIN.as_bytes(), b"\n", &public]);
        let key_id = [a, b, c, d];
        let (id, public) = (u32::from_be_bytes(key_id), BASE64_STANDARD.encode(public));
        let key = Key::parse(&format!("{ORIGIN}+{id:08x}+{public}"), Role::Log);
        Self { secret, key_id, key: key.expect("the key is written as signed-note has it") }
    }

    /// A note of a body that ends with a line feed.
    fn sign(&self, body: &str) -> String {
        let signature = [&self.key_id[..], &self.secret.sign(body.as_bytes()).to_bytes()].concat();
        format!("{body}\n— {ORIGIN} {}\n", BASE64_STANDARD.encode(signature))
    }
}

type Hash = [u8; 32];

/// A log whose hashes and signature are right, whatever its entries say. Source: RFC 6962 §2.1; C2SP tlog-tiles.
struct Tree {
    entries: Vec<String>,
    hashes: Vec<Hash>,
    note: String,
}

impl Tree {
    /// `None` if a line is too long for a bundle.
    fn of_lines(lines: &str) -> Option<Self> {
        let entries: Vec<String> = lines.lines().map(str::to_owned).collect();
        bundle(&entries)?;
        let hashes: Vec<Hash> =
            entries.iter().map(|entry| sha256(&[&[0], entry.as_bytes()])).collect();
        let root = BASE64_STANDARD.encode(root(&hashes));
        let note = OPERATOR.sign(&format!("{ORIGIN}\n{}\n{root}\n", entries.len()));
        Some(Self { entries, hashes, note })
    }

    fn files(&self) -> Files {
        let mut files = Files::default();
        files.insert(CHECKPOINT, self.note.as_str());
        for tile in Tile::all(self.entries.len() as u64) {
            let bytes = match tile.height() {
                None => tile.of(&self.entries).and_then(bundle),
                Some(height) => {
                    let nodes: Vec<Hash> =
                        self.hashes.chunks_exact(1 << height).map(root).collect();
                    tile.of(&nodes).map(<[Hash]>::concat)
                }
            };
            files.insert(tile.to_string(), bytes.expect("the tree has all that its tiles span"));
        }
        files
    }

    /// The register as an auditor reads it; `None` if a line is no entry.
    fn read_back(&self) -> Option<Log> {
        let log = Log::read(&self.files(), &OPERATOR.key);
        log.map_err(|refusal| assert_is_about_entry(&refusal)).ok()
    }

    /// The proof of the last entry, which may carry a manifest; `None` if there is no such entry.
    fn proof_of_last(&self, manifest: Option<&String>) -> Option<String> {
        let entry = self.entries.last()?;
        let extra =
            manifest.map_or_else(|| entry.clone(), |manifest| format!("{entry}\n{manifest}"));
        // The last entry is in the right half at every level, so its path holds the left halves, from the bottom up.
        let (mut path, mut subtree) = (String::new(), &self.hashes[..]);
        while subtree.len() > 1 {
            let (left, right) = halves(subtree);
            (path, subtree) = (format!("{}\n{path}", BASE64_STANDARD.encode(root(left))), right);
        }
        let (extra, index) = (BASE64_STANDARD.encode(extra), self.entries.len() - 1);
        let proof =
            format!("c2sp.org/tlog-proof@v1\nextra {extra}\nindex {index}\n{path}\n{}", self.note);
        let opened = Inclusion::open(proof.as_bytes(), &OPERATOR.key);
        opened.map_err(|refusal| assert_is_about_entry(&refusal)).ok().map(|_| proof)
    }
}

/// Hashes and signatures of a [`Tree`] are right. If one were refused, no input would reach the readers behind them.
fn assert_is_about_entry(refusal: &Invalid) {
    assert!(refusal.to_string().ends_with("is not an entry of a register"), "{refusal}");
}

fn root(hashes: &[Hash]) -> Hash {
    match hashes {
        [] => sha256(&[]),
        [only] => *only,
        _ => {
            let (left, right) = halves(hashes);
            sha256(&[&[1], &root(left), &root(right)])
        }
    }
}

fn halves(hashes: &[Hash]) -> (&[Hash], &[Hash]) {
    hashes.split_at(hashes.len().next_power_of_two() / 2)
}

fn sha256(pieces: &[&[u8]]) -> Hash {
    pieces.iter().fold(Sha256::new(), Sha256::chain_update).finalize().into()
}
