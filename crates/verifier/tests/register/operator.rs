//! An operator who registers whatever it is given, and the verifier as a user starts it.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use ledger::{CheckpointSigner, Entry, Register};
use register::{Cosigner, Files, PROOF, proof_of};
use serde_json::{Value, json};

/// A table with a label that must be quoted, a hidden cell, a missing cell, and a count at the floor.
pub const TABLE: &str = "level,site,people,reach_of,status\nsite,\"a,\n7\",50,900,A\nsite,b,[c],[c],[c]\nsite,c,[x],[x],[x]\n";

pub fn witness() -> Cosigner {
    Cosigner::new("witness.example", &[5; 32]).unwrap()
}

pub fn signer() -> CheckpointSigner {
    CheckpointSigner::new("operator.example", &[4; 32]).unwrap()
}

#[derive(Clone, Default)]
pub struct Operator {
    pub entries: Vec<Entry>,
}

impl Operator {
    pub fn record(&mut self, record: &Value) {
        let entry =
            json!({ "place": self.entries.len(), "at": "2026-11-01T00:00:00Z", "record": record });
        self.entries.push(serde_json::from_value(entry).unwrap());
    }

    /// Records a charge, and returns its name.
    pub fn charge(&mut self, product: &str, rho: &str) -> String {
        let id = format!("c{:06}", self.entries.len());
        self.record(&json!({ "charge": { "id": id, "plan_hash": "a1", "product": product, "period": "2026-10",
            "snapshot": "", "partner": "public", "rho": rho, "delta": "0", "cap_rho": "0.05", "cap_delta": "1e-10" } }));
        id
    }

    /// Charges `rho` and publishes `table`, with a manifest whose keys are overwritten by `stated`; returns the folder.
    pub fn publish(&mut self, table: &str, rho: &str, stated: &Value) -> Files {
        let charge = self.charge("residents", rho);
        let (id, digest) = (format!("residents-2026-10-{charge}"), |it: &str| {
            blake3::hash(it.as_bytes()).to_string()
        });
        let mut manifest = json!({ "id": id, "product": "residents", "period": "2026-10", "floor": 50, "rho": rho,
            "delta": "0", "plan_hash": "a1", "ledger_entry": charge, "epsilon": 1.25,
            "files": { "data.csv": digest(table), "report.html": digest("<p>") } });
        for (key, value) in stated.as_object().unwrap() {
            manifest[key] = value.clone();
        }
        let manifest = manifest.to_string();
        self.record(&json!({ "publication": { "charge": charge, "release": id, "manifest_hash": digest(&manifest) } }));
        let mut folder = Files::default();
        folder.insert("data.csv", table);
        folder.insert("report.html", "<p>");
        for name in ["data.csv", "report.html", "manifest.json"] {
            let proof = self.register().proof_of_files(&id, manifest.as_bytes());
            folder.insert(proof_of(name), proof.unwrap());
        }
        folder.insert("manifest.json", manifest);
        folder.insert(PROOF, self.register().proof(&id).unwrap());
        folder
    }

    pub fn register(&self) -> Register {
        Register::new(&self.entries, &signer()).unwrap()
    }

    /// The register after the witness cosigned its newest checkpoint.
    pub fn witnessed(&self) -> Register {
        let (register, witness) = (self.register(), witness());
        let mut checkpoint = register.checkpoint().clone();
        checkpoint
            .add_cosignature(&witness.cosign(&checkpoint, 1_793_491_200), witness.key())
            .unwrap();
        register.with_witnessed(checkpoint.note().as_bytes())
    }
}

/// Writes files into a folder, without waiting for the disk.
pub fn write(files: &Files, folder: &Path) -> PathBuf {
    for (name, bytes) in files.iter() {
        let path = folder.join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, bytes).unwrap();
    }
    folder.to_owned()
}

/// The exit code and the JSON of `quorate-verify`.
pub fn verify(arguments: &[&str]) -> (i32, Value) {
    let output = Command::new(env!("CARGO_BIN_EXE_quorate-verify"))
        .arg("--json")
        .args(arguments)
        .output()
        .unwrap();
    (output.status.code().unwrap(), serde_json::from_slice(&output.stdout).unwrap())
}

/// A file in the folder of these tests.
pub fn beside(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/register").join(name)
}
