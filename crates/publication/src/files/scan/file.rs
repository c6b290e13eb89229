//! A CSV file of a release, read one table at a time and never held in memory.

use std::fs::{File, Metadata};
use std::io::{Seek, SeekFrom};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::SystemTime;

use csv::StringRecord;
use error::{Error, Result, io_error};
use reference::from_sheet;

use crate::records::manifest::{Manifest, changed};

#[derive(Debug)]
pub(super) struct CsvFile {
    folder: PathBuf,
    name: &'static str,
    digest: String,
    /// Its columns, with the roles of levels.
    pub header: Vec<String>,
    pub bytes: u64,
    /// The state in which it last had its digest, and its sections then.
    verified: Mutex<Option<(Stamp, Arc<[Section]>)>>,
}

/// Consecutive rows of one table.
#[derive(Debug)]
pub(super) struct Section {
    pub table: String,
    pub first_row: StringRecord,
    pub rows: usize,
    offset: u64,
}

/// What changes whenever a file does.
#[derive(Debug, PartialEq, Eq)]
struct Stamp {
    bytes: u64,
    modified: Option<SystemTime>,
    /// Unlike `modified`, no program can set it.
    #[cfg(unix)]
    changed: [i64; 2],
}

impl Stamp {
    fn of(file: &Metadata) -> Self {
        #[cfg(unix)]
        use std::os::unix::fs::MetadataExt;
        Self {
            bytes: file.len(),
            modified: file.modified().ok(),
            #[cfg(unix)]
            changed: [file.ctime(), file.ctime_nsec()],
        }
    }
}

/// An open file that has the digest of its manifest.
pub(super) struct OpenFile<'own> {
    about: &'own CsvFile,
    reader: csv::Reader<File>,
    pub sections: Arc<[Section]>,
}

impl CsvFile {
    /// Reads only the header; `None` if the manifest lists no such file.
    pub fn of(folder: &Path, manifest: &Manifest, name: &'static str) -> Result<Option<Self>> {
        let Some(digest) = manifest.files.get(name).cloned() else { return Ok(None) };
        let (file, metadata) = open(&folder.join(name))?;
        let (levels, mut reader) = (manifest.level_names(), csv::Reader::from_reader(file));
        let header = reader.headers().map_err(|_| changed(folder, name))?;
        let header = header.iter().map(|it| levels.plain(it).into_owned()).collect();
        let (folder, bytes) = (folder.to_owned(), metadata.len());
        Ok(Some(Self { folder, name, digest, header, bytes, verified: Mutex::default() }))
    }

    pub fn position(&self, column: &str) -> Option<usize> {
        self.header.iter().position(|it| it == column)
    }

    /// Opens it, and checks its digest unless it is unchanged since the last check.
    pub fn open(&self) -> Result<OpenFile<'_>> {
        let (mut file, metadata) = open(&self.folder.join(self.name))?;
        let stamp = Stamp::of(&metadata);
        let mut verified = self.verified.lock().unwrap_or_else(PoisonError::into_inner);
        let sections = match verified.take() {
            Some((then, sections)) if then == stamp => sections,
            _ => self.verify(&mut file).ok_or_else(|| self.changed())?,
        };
        *verified = Some((stamp, Arc::clone(&sections)));
        Ok(OpenFile { about: self, reader: csv::Reader::from_reader(file), sections })
    }

    fn verify(&self, file: &mut File) -> Option<Arc<[Section]>> {
        if blake3::Hasher::new().update_reader(&*file).ok()?.finalize().to_hex().as_str()
            != self.digest
        {
            return None;
        }
        file.rewind().ok()?;
        let (level, mut reader) = (self.position("level")?, csv::Reader::from_reader(&*file));
        let (mut sections, mut row) = (Vec::<Section>::new(), StringRecord::new());
        while reader.read_record(&mut row).ok()? {
            let table = from_sheet(row.get(level)?);
            match sections.last_mut() {
                Some(last) if last.table == table => last.rows += 1,
                _ => sections.push(Section {
                    table: table.to_owned(),
                    first_row: row.clone(),
                    rows: 1,
                    offset: row.position()?.byte(),
                }),
            }
        }
        file.rewind().ok()?;
        Some(sections.into())
    }

    fn changed(&self) -> Error {
        changed(&self.folder, self.name)
    }
}

impl OpenFile<'_> {
    /// Goes to the first row of a section.
    pub fn seek(&mut self, section: usize) -> Result<()> {
        let offset = self.sections.get(section).ok_or_else(|| self.about.changed())?.offset;
        self.reader
            .seek_raw(SeekFrom::Start(offset), csv::Position::new())
            .map_err(|_| self.about.changed())
    }

    pub fn read(&mut self, row: &mut StringRecord) -> Result<()> {
        match self.reader.read_record(row) {
            Ok(true) if row.len() == self.about.header.len() => Ok(()),
            _ => Err(self.about.changed()),
        }
    }
}

fn open(path: &Path) -> Result<(File, Metadata)> {
    let opened = File::open(path).and_then(|file| file.metadata().map(|metadata| (file, metadata)));
    opened.map_err(|cause| io_error("read the release", path, &cause))
}
