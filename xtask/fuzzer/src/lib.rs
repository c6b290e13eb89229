//! Fuzz targets that read through the whole library, in the folder of a small operator (docs/design/testing.md).
//!
//! Any input may be refused. A *finding* is a panic, a fault, or an error that is too long to read.

mod operator;
#[path = "../../../fuzz/src/shared/parts.rs"]
#[expect(dead_code, reason = "other targets read texts")]
mod parts;

use std::path::{Path, PathBuf};
use std::{fs, io};

use engine::run::{Partner, Program, Run};
use error::Kind;
use ingest::Purpose;
use ingest::shapes::{Features, shape};
use planning::policy::Policy;
use query::{Database, QuerySession, SnapshotCache};
use vault::instance::Instance;

use crate::operator::{File, Operator};

/// A finding, or a failure of the target's own files.
pub type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// No error needs more bytes.
const ERROR_BYTES_MAX: usize = 4_000;

/// What the inputs of a target are.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Input {
    /// Source files and mappings, each in place of the operator's own; or a sample that is read by itself.
    Delivery,
    /// The settings, a policy or an agreement, likewise.
    Settings,
    /// A statement in SQL.
    Question,
}

impl Input {
    /// The starts of the paths that its files may have.
    const fn folders(self) -> &'static [&'static str] {
        match self {
            Self::Delivery => &["raw/", "data/mapping/", "sample/"],
            Self::Settings => &["data/quorate.toml", "data/policy/", "data/agreements/"],
            Self::Question => &[],
        }
    }
}

/// A target with its operator.
pub struct Target {
    input: Input,
    operator: Operator,
    seeds: PathBuf,
    snapshots: SnapshotCache,
}

impl Target {
    /// The target of a name, in a new folder.
    ///
    /// # Errors
    /// Another name, or an operator whose own files are refused.
    pub fn set_up(name: &str, folder: &Path) -> Outcome<Self> {
        let input = match name {
            "deliveries" => Input::Delivery,
            "settings" => Input::Settings,
            "questions" => Input::Question,
            _ => return Err(format!("`{name}` is not a target").into()),
        };
        let operator = Operator::new(&folder.join("operator"))?;
        operator.load(if input == Input::Question { Purpose::Load } else { Purpose::Plan })?;
        let (seeds, snapshots) = (folder.join("seeds"), SnapshotCache::default());
        let target = Self { input, operator, seeds, snapshots };
        // Otherwise every input would be refused for the same reason.
        target.read_settings()?;
        if input == Input::Question {
            target.price("SELECT gender, COUNT(*) FROM subscriber GROUP BY 1")?;
        }
        Ok(target)
    }

    /// Writes an input for each of the operator's own files into `seeds`, so that they follow the templates.
    ///
    /// # Errors
    /// A file that cannot be read or written.
    pub fn write_seeds(&self) -> Outcome {
        fs::create_dir_all(&self.seeds)?;
        for path in self.operator.files()? {
            if self.input.folders().iter().any(|folder| path.starts_with(folder)) {
                let content = fs::read(self.operator.root.join(&path))?;
                let input = [path.as_bytes(), parts::NEXT, &content].concat();
                fs::write(self.seeds.join(path.replace('/', "-")), input)?;
            }
        }
        Ok(())
    }

    /// Reads one input: a statement, or the path and the content of each of some files.
    ///
    /// # Errors
    /// A finding.
    pub fn read(&self, input: &[u8]) -> Outcome {
        if self.input == Input::Question {
            return judge(self.price(&String::from_utf8_lossy(input)));
        }
        let parts = parts::split(input);
        let files =
            parts.as_chunks::<2>().0.iter().map(|pair| File::below(self.input.folders(), pair));
        let Some(files) = files.collect::<Option<Vec<_>>>() else { return Ok(()) };
        let Some(first) = files.first() else { return Ok(()) };
        self.operator.with_files(&files, || match self.input {
            Input::Settings => judge(self.read_settings()),
            _ if first.path.starts_with("sample/") => self.read_sample(first.path),
            _ => judge(self.operator.load(Purpose::Plan)),
        })
    }

    fn read_sample(&self, path: &str) -> Outcome {
        let (path, instance) = (self.operator.root.join(path), &self.operator.instance);
        judge(ingest::infer(std::slice::from_ref(&path), &instance.zone()))?;
        judge(Features::read(&path, None).and_then(|features| shape("sample", &features.all)))?;
        judge(ingest::draft_sites(instance, &path, 100))
    }

    /// Only parses: nothing that a setting names is opened or written.
    fn read_settings(&self) -> error::Result<()> {
        let instance = Instance::open(&self.operator.instance.root)?;
        let policy = Policy::read(&instance)?;
        let agreements = engine::run::agreements(&instance, &policy)?;
        agreements.into_iter().try_for_each(|checked| checked.agreement.map(drop))
    }

    /// Decides and prices a statement, which reads no rows and charges nothing.
    fn price(&self, sql: &str) -> error::Result<()> {
        let Operator { instance, policy, .. } = &self.operator;
        let run = Run::new(instance, policy, Program { name: "fuzzer", digest: "fuzzer" })?;
        let database = (Database::Protected, None);
        let session = QuerySession::open(&run, &self.snapshots, database, Partner::operator())?;
        session.cost(&session.decide(sql)?)?;
        Ok(())
    }
}

fn judge<T>(result: error::Result<T>) -> Outcome {
    match result {
        Err(error) if is_own_fault(&error) || error.to_string().len() > ERROR_BYTES_MAX => {
            Err(error.to_string().into())
        }
        _ => Ok(()),
    }
}

/// An input may name a file that is not there. The file system's error then has that path and a remedy.
fn is_own_fault(error: &error::Error) -> bool {
    let cause =
        std::error::Error::source(error).and_then(|cause| cause.downcast_ref::<io::Error>());
    error.kind() == Kind::Fault && cause.is_none_or(|cause| cause.kind() != io::ErrorKind::NotFound)
}
