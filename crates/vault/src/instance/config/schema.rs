//! The JSON Schema of `quorate.toml`, derived from the types that read the file.

use error::Code;
use serde_json::{Value, json};
use utoipa::{PartialSchema, ToSchema};

use super::{Config, Written};
use error::{Error, Result};

impl Config {
    /// The JSON Schema (draft 2020-12) of `quorate.toml`: every key with its type, range, default and meaning.
    ///
    /// Rules that relate two keys, and names of time zones and countries, are checked only when the file is read.
    ///
    /// # Errors
    /// `F20` when it cannot be written as JSON.
    pub fn schema() -> Result<Value> {
        let unwritten = |cause| Error::fault_from(Code::F20, cause);
        let mut tables = Vec::new();
        Written::schemas(&mut tables);
        let tables: std::collections::BTreeMap<_, _> = tables.into_iter().collect();
        let mut schema = serde_json::to_value(Written::schema()).map_err(unwritten)?;
        schema["$schema"] = json!("https://json-schema.org/draft/2020-12/schema");
        schema["title"] = json!("quorate.toml");
        schema["$defs"] = serde_json::to_value(tables).map_err(unwritten)?;
        // OpenAPI has the same dialect, and keeps its definitions elsewhere.
        let text = schema.to_string().replace("#/components/schemas/", "#/$defs/");
        serde_json::from_str(&text).map_err(unwritten)
    }
}
