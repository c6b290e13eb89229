//! The one renderer of pages and legal texts: MiniJinja, which escapes every value in a template named `*.html`.

use minijinja::Environment;

use crate::report::{bound, scientific};

/// These templates, by name, with the filters that all pages share.
///
/// # Errors
/// A template is invalid.
pub fn renderer(
    templates: &[(&'static str, &'static str)],
) -> Result<Environment<'static>, minijinja::Error> {
    let mut renderer = Environment::new();
    renderer.add_filter("bound", bound);
    renderer.add_filter("tiny", scientific);
    for &(name, source) in templates {
        renderer.add_template(name, source)?;
    }
    Ok(renderer)
}
