//! `quorate keys backup | restore`: the keys in one file, under a passphrase.

use std::io::IsTerminal;
use std::path::{Path, PathBuf};

use backup::custody::{self, Custody};
use clap::Args;
use error::{Code, Error, Result};
use serde_json::json;
use vault::clock::SystemClock;
use vault::instance::Instance;

use crate::command::user::unseen;
use crate::output::Output;

/// Where to write the keys.
#[derive(Args)]
pub struct Save {
    /// The file; an earlier one with the same passphrase is replaced. Keep it apart from the backups of the data.
    file: PathBuf,
}

/// Which keys to bring back.
#[derive(Args)]
pub struct Load {
    /// The file that `quorate keys backup` wrote.
    file: PathBuf,
    /// The key folder to make.
    folder: PathBuf,
}

impl Save {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open_older(folder)?;
        let passphrase = unseen("passphrase: ")?;
        if std::io::stdin().is_terminal() && unseen("the same again: ")? != passphrase {
            return Err(Error::input(Code::B06, "the two passphrases differ"));
        }
        let keys = custody::save(&instance, &self.file, &passphrase, &SystemClock)?;
        output.result(&json!({ "file": self.file, "keys": keys }), || {
            format!(
                "wrote {}: {}\ndelete every earlier copy of this file, because it keeps keys that are destroyed here",
                self.file.display(),
                keys.join(", ")
            )
        })
    }
}

impl Load {
    pub fn run(self, output: &Output) -> Result<()> {
        let keys = custody::load(&self.file, &self.folder, &unseen("passphrase: ")?)?;
        output.result(&json!({ "folder": self.folder, "keys": keys }), || {
            format!(
                "made {}: {}\na backup of the keys has no anchor. Copy `anchor`, `exclusions` and `rights.json` from the key folder of the \
                 stopped instance, or restore with --count-all",
                self.folder.display(),
                keys.join(", ")
            )
        })
    }
}

/// Says that the backup of the keys is out of date, if there is one and it is.
pub fn warn(instance: &Instance) -> Result<()> {
    let Custody { file: Some(file), unsaved, outlived } = custody::of(instance)? else {
        return Ok(());
    };
    for (keys, what) in [(unsaved, "lacks"), (outlived, "still holds the destroyed")] {
        if !keys.is_empty() {
            let keys = keys.join(", ");
            Output::note(&format!(
                "warning: the backup of the keys {what} {keys}. Run `quorate keys backup {file}`"
            ));
        }
    }
    Ok(())
}
