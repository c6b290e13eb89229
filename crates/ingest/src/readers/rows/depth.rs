//! How deep the schema of a Parquet file is nested, read from its footer without recursion: the library recurses.
//!
//! The footer is a `FileMetaData` in Thrift's compact protocol. Its field 2 lists the schema depth first, and field 5 of
//! each element counts its children.

/// 64 levels of groups and lists.
pub const DEPTH_MOST: usize = 64;

/// Whether a footer's schema is nested more than [`DEPTH_MOST`] deep; what is damaged is left to the library.
#[must_use]
pub fn is_too_deep(footer: &[u8]) -> bool {
    Thrift(footer).exceeds().is_some()
}

/// The bytes that are left.
struct Thrift<'bytes>(&'bytes [u8]);

impl Thrift<'_> {
    fn exceeds(&mut self) -> Option<()> {
        let mut id = 0;
        while let Some(kind) = self.field(&mut id).filter(|it| *it != 0 && id != 2) {
            self.skip(kind, 0)?;
        }
        // For each group that is open, the children that are still to come.
        let mut open: Vec<u64> = Vec::new();
        for _ in 0..self.list().filter(|_| id == 2)?.0 {
            let (mut id, mut children) = (0, 0);
            loop {
                match (self.field(&mut id)?, id) {
                    (0, _) => break,
                    (_, 5) => children = self.number()? / 2,
                    (kind, _) => self.skip(kind, 0)?,
                }
            }
            if let Some(left) = open.last_mut() {
                *left -= 1;
            }
            open.push(children);
            while open.pop_if(|it| *it == 0).is_some() {}
            if open.len() > DEPTH_MOST {
                return Some(());
            }
        }
        None
    }

    fn byte(&mut self) -> Option<u8> {
        self.0.split_off_first().copied()
    }

    fn number(&mut self) -> Option<u64> {
        let mut number = 0;
        for shift in (0..64).step_by(7) {
            let byte = self.byte()?;
            number |= u64::from(byte & 127) << shift;
            if byte < 128 {
                return Some(number);
            }
        }
        None
    }

    /// The type of the next field, 0 after the last; `id` becomes its number.
    fn field(&mut self, id: &mut u64) -> Option<u8> {
        let byte = self.byte()?;
        *id = match byte {
            0 => 0,
            1..16 => self.number()? / 2,
            _ => id.checked_add((byte >> 4).into())?,
        };
        Some(byte & 15)
    }

    /// The length of a list, and the type of its elements.
    fn list(&mut self) -> Option<(u64, u8)> {
        let byte = self.byte()?;
        Some((if byte >> 4 == 15 { self.number()? } else { (byte >> 4).into() }, byte & 15))
    }

    /// Passes over a value of a type that the elements of a schema have.
    fn skip(&mut self, kind: u8, depth: usize) -> Option<()> {
        match kind {
            1 | 2 => {}
            3 => _ = self.byte()?,
            4..=6 => _ = self.number()?,
            8 => {
                let length = usize::try_from(self.number()?).ok()?;
                self.0 = self.0.get(length..)?;
            }
            12 if depth < DEPTH_MOST => {
                while let kind @ 1.. = self.field(&mut 0)? {
                    self.skip(kind, depth + 1)?;
                }
            }
            _ => return None,
        }
        Some(())
    }
}
