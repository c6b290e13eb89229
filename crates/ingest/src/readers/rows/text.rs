//! The plain bytes of a file of text: decompressed, and in UTF-8 whatever it was written in.
//!
//! The first bytes determine a file's compression, whatever its name says.

use std::io::{self, BufRead, BufReader, Cursor, Read};
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use encoding_rs_io::DecodeReaderBytesBuilder;
use error::Code;
use flate2::bufread::GzDecoder;

use crate::sources::discovery::SourceFile;
use crate::sources::file_format::{Packing, unmarked};
use crate::store::ObjectReader;
use error::{Error, Result, io_error};

/// 2^27 bytes: the window of `zstd` unless it is told otherwise; 2^31 is the longest that there is.
const WINDOW_LOG: std::ops::RangeInclusive<u32> = 27..=31;

/// The byte order marks of Unicode's encodings.
const MARKS: [&[u8]; 3] = [b"\xef\xbb\xbf", b"\xff\xfe", b"\xfe\xff"];

/// The plain bytes of a `range` of a file of text; `done` counts those of the file itself.
///
/// # Errors
/// A fault when it cannot be read.
pub fn plain(
    file: &SourceFile,
    range: Range<u64>,
    done: &Arc<AtomicU64>,
) -> Result<Box<dyn BufRead + Send>> {
    let wrong = |cause: io::Error| io_error("read", &file.path, &cause);
    let begins = range.start == 0;
    let open = Counted { inner: file.object.reader(range), done: Arc::clone(done) };
    let mut unpacked: Box<dyn Read + Send> = match file.packing {
        Packing::Plain | Packing::Archive => Box::new(open),
        Packing::Gzip => {
            let first = GzDecoder::new(BufReader::with_capacity(1 << 17, open));
            Box::new(Members(Some(first)))
        }
        Packing::Zstandard => {
            let mut decoder = zstd::Decoder::new(open).map_err(wrong)?;
            decoder.window_log_max(window_log(file.memory)).map_err(wrong)?;
            Box::new(decoder)
        }
    };
    let mut mark = Vec::with_capacity(4);
    let said = file.mapping.encoding.filter(|it| it.is_single_byte());
    let is_marked = |it: &[u8]| MARKS.iter().any(|mark| it.starts_with(mark));
    if begins {
        // Damage shows here already, as it would at the next read.
        let length = if said.is_some() { LOOKED_AT } else { TAR_MARK.end };
        let read = unpacked.by_ref().take(length).read_to_end(&mut mark);
        read.map_err(|cause| super::damaged(&file.path, &cause.to_string()))?;
        check_once(file, &mark)?;
    }
    if let Some(said) = said.filter(|_| is_utf8(&mark) && !is_marked(&mark)) {
        let what = format!("the file is in UTF-8, and not in {}", said.name());
        return Err(Error::input(Code::I24, what)
            .at(file.path.display())
            .allowed("the encoding set in the mapping")
            .remedy(format!("remove `encoding` from mapping/{}.toml", file.mapping.name)));
    }
    let is_marked = is_marked(&mark);
    let encoding = file.mapping.encoding.or_else(|| unmarked(&mark));
    let whole = Cursor::new(mark).chain(unpacked);
    if !is_marked && encoding.is_none_or(|it| it == encoding_rs::UTF_8) {
        return Ok(Box::new(BufReader::with_capacity(1 << 18, whole)));
    }
    let mut builder = DecodeReaderBytesBuilder::new();
    builder.encoding(encoding).bom_override(true).strip_bom(true).utf8_passthru(true);
    Ok(Box::new(BufReader::with_capacity(1 << 18, builder.build(whole))))
}

/// Where `tar` has its magic number.
const TAR_MARK: Range<u64> = 257..262;

/// Refuses text that is compressed twice, or is an archive of files.
fn check_once(file: &SourceFile, first: &[u8]) -> Result<()> {
    let begins = usize::try_from(TAR_MARK.start).unwrap_or_default();
    let what = if first.get(begins..).is_some_and(|it| it.starts_with(b"ustar")) {
        "the file is an archive of files (tar)"
    } else if file.packing != Packing::Plain && Packing::of(first) != Packing::Plain {
        "the file is compressed twice"
    } else {
        return Ok(());
    };
    Err(Error::input(Code::I24, what)
        .at(file.path.display())
        .allowed("CSV or JSON lines, plain or compressed once with gzip or Zstandard")
        .remedy("unpack it, and deliver what is in it"))
}

/// 64 kB: if these contain no letter of another alphabet, it matters little how the rest is read.
const LOOKED_AT: u64 = 1 << 16;

/// Whether the beginning of a text has letters outside of ASCII, all of them as UTF-8 writes them: in no other encoding
/// more than a few are.
fn is_utf8(text: &[u8]) -> bool {
    let whole = match std::str::from_utf8(text) {
        Ok(text) => text,
        // The last letter may be cut.
        Err(cause) if cause.error_len().is_none() => {
            std::str::from_utf8(&text[..cause.valid_up_to()]).unwrap_or_default()
        }
        Err(_) => return false,
    };
    !whole.is_ascii()
}

/// All members of a gzip file; zeros after the last one are padding to a tape or disk block.
struct Members<R>(Option<GzDecoder<R>>);

impl<R: BufRead> Read for Members<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while let Some(member) = &mut self.0 {
            let read = member.read(buffer)?;
            if read > 0 || buffer.is_empty() {
                return Ok(read);
            }
            let rest = self.0.take().map(GzDecoder::into_inner);
            self.0 = rest.map(next_member).transpose()?.flatten();
        }
        Ok(0)
    }
}

/// The member that begins in `input`, after any zero padding.
fn next_member<R: BufRead>(mut input: R) -> io::Result<Option<GzDecoder<R>>> {
    loop {
        let bytes = input.fill_buf()?;
        let (all, noughts) = (bytes.len(), bytes.iter().take_while(|it| **it == 0).count());
        input.consume(noughts);
        if noughts < all {
            return Ok(Some(GzDecoder::new(input)));
        }
        if all == 0 {
            return Ok(None);
        }
    }
}

/// The longest window that a quarter of the memory holds.
fn window_log(memory: u64) -> u32 {
    (memory / 4).max(1).ilog2().clamp(*WINDOW_LOG.start(), *WINDOW_LOG.end())
}

/// Counts what is read through it.
struct Counted {
    inner: ObjectReader,
    done: Arc<AtomicU64>,
}

impl Read for Counted {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.inner.read(buffer)?;
        self.done.fetch_add(u64::try_from(read).unwrap_or_default(), Ordering::Relaxed);
        Ok(read)
    }
}
