//! Runs the step of a class of side files so that it can be taken back.

use error::Result;

use super::Load;
use crate::record::schema::Class;
use crate::sources::discovery::SourceFile;
use crate::sources::side_files::SideFiles;

impl Load<'_> {
    /// Runs `step` on the files of a class. If they are set aside, it runs again without them.
    pub(super) fn side_step<T>(
        &mut self,
        class: Class,
        files: &[SourceFile],
        side_files: &mut SideFiles,
        step: impl Fn(&mut Self, &[&SourceFile]) -> Result<T>,
    ) -> Result<T> {
        let own: Vec<&SourceFile> = files.iter().filter(|it| it.mapping.class == class).collect();
        if own.is_empty() || !side_files.tolerates(class) {
            return step(self, &own);
        }
        let (reference, book) = (self.manifest.reference.clone(), std::mem::take(&mut self.book));
        let outcome = step(self, &own).and_then(|it| self.book.check_shares().map(|()| it));
        let of_step = std::mem::replace(&mut self.book, book);
        let Err(cause) = outcome else {
            self.book.append(of_step);
            return outcome;
        };
        let labels: Vec<&str> = own.iter().map(|it| it.label.as_str()).collect();
        side_files.set_aside(class, &labels.join(", "), cause)?;
        // What the step has staged is named nowhere now, and is swept away.
        self.manifest.reference = reference;
        self.set_aside.push(class);
        step(self, &[])
    }
}
