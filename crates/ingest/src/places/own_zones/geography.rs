//! Takes the geography of a country from an official file of shapes, in place of a list of zones.

use std::collections::BTreeMap;
use std::path::Path;
use std::str::FromStr;
use std::sync::Arc;

use error::{Code, Error, Result};
use reference::{Geography, Level, Zone};
use vault::Vault;
use vault::batch::{Batch, sweep};
use vault::instance::Instance;
use vault::keys::random_name;
use vault::lock::{VaultLock, WhileRead};

use crate::places::geography::code_lengths::CodeLengths;
use crate::places::zone_list::seal;
use crate::readers::shapes::{Feature, Features, shape};
use crate::record::characters::as_name;

/// Where a feature has the code of a zone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    pub(crate) name: String,
    /// How many characters of the value are the code, where codes begin with their parent's.
    pub(crate) length: Option<usize>,
}

impl FromStr for Field {
    type Err = String;

    /// Reads `FIELD` or `FIELD:LENGTH`.
    fn from_str(text: &str) -> std::result::Result<Self, String> {
        let Some((name, length)) = text.rsplit_once(':') else {
            return Ok(Self { name: text.to_owned(), length: None });
        };
        let length = length.parse().ok().filter(|it| *it > 0);
        length
            .map(|it| Self { name: name.to_owned(), length: Some(it) })
            .ok_or_else(|| "write FIELD, or FIELD:LENGTH".to_owned())
    }
}

/// The fields of each level; a level without one is as the next finer.
#[derive(Clone, Debug)]
pub struct Levels {
    /// The field with the code of a sector.
    pub sector: String,
    /// The field with its name.
    pub name: Option<String>,
    /// Those of its district, area, region and country.
    pub above: [Option<Field>; 4],
    /// That of its local authority.
    pub lad: Option<Field>,
}

/// Stores the geography whose sectors are these features of the file at `path`, and returns it.
///
/// # Errors
/// `I90` for an invalid shape or a missing value; `I58` when the zones do not fit together; `I45` when the vault has
/// data of another geography; `I43` while a load runs.
pub fn set_geography(
    instance: &Instance,
    (path, features): (&Path, &Features),
    levels: &Levels,
) -> Result<Arc<Geography>> {
    let zones = zones(features, levels).map_err(|it| it.at(path.display()))?;
    let _lock = VaultLock::take(instance)?;
    let mut manifest = Vault::open(instance)?.manifest().clone();
    let batch = Batch::begin(&instance.vault_dir(), &random_name()?)?;
    let (geography, stored) = seal(&zones, path, &batch)?;
    manifest.check_geography(geography.hash())?;
    manifest.reference.zones = Some(stored);
    batch.commit(&manifest)?;
    sweep(instance, &manifest, WhileRead::Leave).map(|()| geography)
}

fn zones(features: &Features, levels: &Levels) -> Result<Vec<Zone>> {
    let fields = levels.above.iter().chain([&levels.lad]).flatten().map(|it| &it.name);
    fields.chain(&levels.name).try_for_each(|it| features.check_field(it))?;
    let mut lengths = CodeLengths::default();
    for Field { name, .. } in
        levels.above.iter().chain([&levels.lad]).flatten().filter(|it| it.length.is_some())
    {
        features
            .all
            .iter()
            .filter_map(|it| it.field(name))
            .try_for_each(|it| lengths.check(name, it))?;
    }
    let mut all = BTreeMap::<(Level, String), Zone>::new();
    for (id, parts) in features.by(&levels.sector)? {
        let code = |field: &Field| code(parts[0], field, id);
        let mut codes = vec![as_name(id)];
        for field in &levels.above {
            codes.push(field.as_ref().map_or_else(|| Ok(codes[codes.len() - 1].clone()), code)?);
        }
        let name = levels.name.as_ref().and_then(|it| parts[0].field(it)).map(as_name);
        let lad = levels.lad.as_ref().map(code).transpose()?;
        let zone = |level, id: &String, parent: Option<&String>| Zone {
            name: name.clone().filter(|_| *id == codes[0]).unwrap_or_default(),
            id: id.clone(),
            level,
            parent: parent.cloned(),
            lad: None,
            point: None,
            outline: Vec::new(),
        };
        let tree = Level::ALL.into_iter().zip(&codes).enumerate();
        let mut own: Vec<Zone> = tree.map(|(at, it)| zone(it.0, it.1, codes.get(at + 1))).collect();
        own.extend(lad.iter().map(|it| zone(Level::Lad, it, None)));
        let shape = shape(id, parts.iter().copied())?;
        (own[0].point, own[0].outline, own[0].lad) = (shape.middle(), shape.outline(), lad);
        for zone in own {
            let known = all.entry((zone.level, zone.id.clone())).or_insert_with(|| zone.clone());
            if let Some((one, other)) =
                known.parent.as_ref().zip(zone.parent).filter(|it| *it.0 != it.1)
            {
                let what =
                    format!("the {} `{}` lies in `{one}` and in `{other}`", zone.level, zone.id);
                return Err(Error::input(Code::I58, what)
                    .allowed("each zone in one zone of the next level"));
            }
        }
    }
    Ok(all.into_values().collect())
}

fn code(feature: &Feature, field: &Field, sector: &str) -> Result<String> {
    let missing = || Error::input(Code::I90, format!("`{sector}` has no {}", field.name));
    let value = feature.field(&field.name).ok_or_else(missing)?;
    Ok(as_name(&value.chars().take(field.length.unwrap_or(usize::MAX)).collect::<String>()))
}
