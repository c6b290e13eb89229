//! The portal: pages for buyers, analysts, officers, engineers and the public, rendered on the server.
//!
//! A request passes `visit` (language, session, protection against forged forms), then one function of `pages`, which
//! asks the service and returns a template with its values; `frame` renders it. The portal decides no permission: the
//! service and the engine's gate do, as for every protocol. Every page works without script and loads nothing from
//! another host. Source: governance §1; docs/design/server.md.

mod archive;
mod assets;
mod brief;
mod cells;
mod door;
mod find;
mod frame;
mod gazetteer;
mod lists;
mod map;
mod page;
mod page_request;
mod pages;
mod secret;
mod sessions;
mod sign_in;
mod source;
mod subjects;
mod texts;
mod time;
mod twin;
mod visible;

use std::path::{Path, PathBuf};

use axum::Router;
use axum::middleware::{from_fn_with_state, map_response};
use engine::run::RegisterReader;
use error::Result;
use server::Service;
use vault::instance::Instance;

#[doc(hidden)]
pub use cells::Precision;
pub use door::{Demo, Simulated};
use gazetteer::Gazetteer;
pub use pages::area::{Drawing, Fitted, ZoneDraft, ZoneDraft as Wish, Zoning};
use secret::Key;
use sessions::Sessions;
use sign_in::Provider;
use texts::Languages;

/// What the portal is started with.
pub struct Options {
    /// Whether its port has TLS.
    pub is_encrypted: bool,
    /// The file that describes an OpenID Connect provider.
    pub oidc: Option<PathBuf>,
    /// The folder of an evaluation twin.
    pub twin: Option<PathBuf>,
    /// Lists the quarantine as `quorate quarantine list --json` does; the portal cannot reach the code that loads records.
    pub quarantine: fn(&Instance) -> Result<serde_json::Value>,
}

/// What all requests share.
struct Portal {
    service: &'static Service,
    options: Options,
    /// Present only in the portal of `quorate demo`.
    demo: Option<Demo>,
    twin: twin::TwinCache,
    provider: Option<Provider>,
    languages: Languages,
    gazetteer: Gazetteer,
    register: RegisterReader,
    sessions: Sessions,
    /// Authenticates forms and sign-ins that this process began.
    key: Key,
    /// Held while an export is made.
    exporting: std::sync::Mutex<()>,
    /// Held while saved lists are read and changed.
    saving: std::sync::Mutex<()>,
}

/// The routes of the portal, for the life of the program.
///
/// # Errors
/// `I10` when the provider's file or the twin's folder is invalid; a fault when there are no random bytes.
pub fn routes(service: &'static Service, options: Options) -> Result<Router> {
    routes_with_map(service, options, None, None)
}

/// The same with the demo's door, through which anybody on this machine enters without a password.
///
/// # Errors
/// `I62` unless the data folder is the demo's simulated one; as [`routes`].
pub fn routes_of_demo(service: &'static Service, options: Options, demo: Demo) -> Result<Router> {
    routes_with_map(service, options, Some(demo), None)
}

/// Either of them, with the streets of a PMTiles file on its maps.
///
/// # Errors
/// `I10` when that file cannot be drawn; as [`routes_of_demo`].
#[doc(hidden)]
pub fn routes_with_map(
    service: &'static Service,
    options: Options,
    demo: Option<Demo>,
    map: Option<&Path>,
) -> Result<Router> {
    let (instance, policy) = (service.run().instance, service.run().policy);
    if let Some(demo) = &demo {
        demo.simulated.check(instance)?;
    }
    let base_map = map.map(|it| map::base::BaseMap::open(it, &policy.geography)).transpose()?;
    options.twin.as_deref().map(twin::Twin::read).transpose()?;
    let door = demo.as_ref().map(|it| door::routes(it, service.run().instance));
    let portal: &'static Portal = Box::leak(Box::new(Portal {
        service,
        provider: options.oidc.as_deref().map(Provider::new).transpose()?,
        options,
        demo,
        twin: twin::TwinCache::default(),
        languages: Languages::read(
            service.run().policy.geography.levels(),
            &crate::pages::templates().copied().collect::<Vec<_>>(),
        )?,
        gazetteer: Gazetteer::new(policy, &vault::Vault::open(instance)?, base_map)?,
        register: RegisterReader::new(service.run().instance)?,
        sessions: Sessions::default(),
        key: Key::new()?,
        exporting: std::sync::Mutex::default(),
        saving: std::sync::Mutex::default(),
    }));
    let visited = pages::routes().merge(sign_in::routes()).merge(door.unwrap_or_default());
    let visited = visited.layer(from_fn_with_state(portal, frame::around));
    Ok(visited.merge(assets::routes()).layer(map_response(page::secured)))
}

/// The same routes, with the means to check and add the areas that partners draw.
pub fn with_zones(routes: Router, zoning: Zoning) -> Router {
    routes.layer(axum::Extension(zoning))
}
