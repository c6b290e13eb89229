//! Places where nobody is counted: clinics, worship, refuges, prisons, barracks.
//!
//! Lists that are loaded add up. A place holds for all retained months until [`remove`] takes it off the list.

use error::{Code, Error, Result};
use reference::{Point, SensitivePlace};
use vault::Vault;
use vault::batch::{Batch, sweep};
use vault::instance::Instance;
use vault::keys::random_name;
use vault::lock::{VaultLock, WhileRead};
use vault::sensitive::Shutter;

use crate::record::coordinates::Locator;
use crate::record::rejection::Reason;
use crate::removal::exclusions;

/// 300 m: how far a place reaches when its list does not say.
const RADIUS_M: f64 = 300.0;

/// 10 m to 100 km: a list that says 0.3 is in kilometres.
const RADII: std::ops::Range<f64> = 10.0..1e5;

/// 1 m: coordinates with five decimals name a centre this exactly.
const SAME_CENTRE_M: f64 = 1.0;

/// The place with a latitude, a longitude and a radius, unless they show one of the usual mistakes.
pub(crate) fn checked(
    locator: &Locator<'_>,
    centre: Option<(f64, f64)>,
    radius_m: Option<f64>,
) -> Result<SensitivePlace, Reason> {
    let place = SensitivePlace::new(locator.near(centre)?, radius_m.unwrap_or(RADIUS_M));
    RADII.contains(&place.radius_m).then_some(place).ok_or(Reason::BadRadius)
}

/// Lists one more place; returns what changed in each month.
///
/// # Errors
/// `I90` for an impossible place; `I43` while a load runs.
pub fn add(instance: &Instance, centre: (f64, f64), radius_m: Option<f64>) -> Result<Vec<String>> {
    change(instance, |vault, places| {
        let place = checked(&Locator::new(&*vault.geography()?), Some(centre), radius_m);
        places.push(place.map_err(|reason| {
            Error::input(Code::I90, format!("this is no valid place: {}", reason.name()))
                .allowed("a latitude and then a longitude in degrees, and a radius from 10 m to under 100 km")
                .remedy("check their order, signs and units; the list is unchanged")
        })?);
        Ok(())
    })
}

/// Removes the places with this centre; returns what changed in each month.
///
/// # Errors
/// `I91` when there is none; `I43` while a load runs.
pub fn remove(instance: &Instance, (latitude, longitude): (f64, f64)) -> Result<Vec<String>> {
    change(instance, |_, places| {
        let centre = Point::new(latitude, longitude);
        if places.extract_if(.., |it| it.centre().distance_m(centre) <= SAME_CENTRE_M).count() == 0
        {
            return Err(Error::input(
                Code::I91,
                format!("no sensitive place has its centre at {latitude},{longitude}"),
            )
            .remedy("copy the coordinates from `quorate sensitive list`"));
        }
        Ok(())
    })
}

/// Edits the list, and returns what changed in each month.
fn change(
    instance: &Instance,
    edit: impl FnOnce(&Vault, &mut Vec<SensitivePlace>) -> Result<()>,
) -> Result<Vec<String>> {
    let _lock = VaultLock::take(instance)?;
    let (vault, list) = exclusions::open(instance)?;
    let (mut places, mut manifest) = (vault.sensitive_places()?, vault.manifest().clone());
    edit(&vault, &mut places)?;
    let batch = Batch::begin(&instance.vault_dir(), &random_name()?)?;
    let shutter = Shutter::begin(&vault, &batch, vault.geography()?, places, &mut manifest)?;
    let changes = shutter.shut_months(&mut manifest, None)?;
    list.commit(instance, &vault, batch, &mut manifest)?;
    sweep(instance, &manifest, WhileRead::Leave)?;
    Ok(changes)
}
