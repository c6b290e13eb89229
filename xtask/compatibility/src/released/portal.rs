//! The released interface of `portal`. Generated; never edit it.

use crate::{any, typed};

use portal::Demo as _;
const _: () = {
    fn fields(it: &portal::Demo) {
        let _: &[portal::Simulated] = typed(&it.simulated);
        let _: &[String] = typed(&it.password);
        let _: &[Option<String>] = typed(&it.psql);
        let _: &[std::path::PathBuf] = typed(&it.page);
        let _: &[String] = typed(&it.stadium);
        let _: &[Option<(jiff::civil::Date, String)>] = typed(&it.match_day);
        let _: &[Option<String>] = typed(&it.zone);
    }
};
const _: () = {
    fn literal() -> portal::Demo {
        portal::Demo {
            simulated: any(),
            password: any(),
            psql: any(),
            page: any(),
            stadium: any(),
            match_day: any(),
            zone: any(),
        }
    }
};
const _: () = {
    fn reads() {
        let _: &[[&'static str; 5]] = typed(&<portal::Demo>::USERS);
    }
};
const _: () = {
    fn implements(it: portal::Demo) -> impl Clone + Send + Sync {
        it
    }
};

use portal::Drawing as _;
const _: () = {
    fn literal() -> portal::Drawing {
        portal::Drawing::Circle { centre: any(), metres: any() }
    }
};
const _: () = {
    fn literal() -> portal::Drawing {
        portal::Drawing::Text(any())
    }
};
const _: () = {
    fn matches(it: &portal::Drawing) {
        match it {
            portal::Drawing::Circle { centre: a0, metres: a1, .. } => {
                let _: &[(f64, f64)] = typed(a0);
                let _: &[f64] = typed(a1);
            }
            portal::Drawing::Text { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: portal::Drawing,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: portal::Drawing) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use portal::Fitted as _;
const _: () = {
    fn fields(it: &portal::Fitted) {
        let _: &[String] = typed(&it.name);
        let _: &[Vec<String>] = typed(&it.sectors);
        let _: &[f64] = typed(&it.residents);
        let _: &[f64] = typed(&it.covered);
        let _: &[Vec<reference::Ring>] = typed(&it.outline);
    }
};
const _: () = {
    fn literal() -> portal::Fitted {
        portal::Fitted {
            name: any(),
            sectors: any(),
            residents: any(),
            covered: any(),
            outline: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: portal::Fitted,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: portal::Fitted) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use portal::Options as _;
const _: () = {
    fn fields(it: &portal::Options) {
        let _: &[bool] = typed(&it.is_encrypted);
        let _: &[Option<std::path::PathBuf>] = typed(&it.oidc);
        let _: &[Option<std::path::PathBuf>] = typed(&it.twin);
        let _: &[fn(&vault::instance::Instance) -> error::Result<serde_json::value::Value>] =
            typed(&it.quarantine);
    }
};
const _: () = {
    fn literal() -> portal::Options {
        portal::Options { is_encrypted: any(), oidc: any(), twin: any(), quarantine: any() }
    }
};
const _: () = {
    fn implements(it: portal::Options) -> impl Send + Sync {
        it
    }
};

use portal::Simulated as _;
const _: () = {
    fn calls(a0: impl IntoIterator<Item = String>) -> portal::Simulated {
        <portal::Simulated>::new(a0)
    }
};
const _: () = {
    fn calls(a0: &portal::Simulated, a1: &vault::instance::Instance) -> error::Result<()> {
        <portal::Simulated>::check(a0, a1)
    }
};
const _: () = {
    fn implements(it: portal::Simulated) -> impl Clone + Send + Sync {
        it
    }
};

use portal::Wish as _;
const _: () = {
    fn fields<'own>(it: &portal::Wish<'own>) {
        let _: &[&'own str] = typed(&it.name);
        let _: &[&'own portal::Drawing] = typed(&it.drawing);
        let _: &[Option<&'own _>] = typed(&it.partner);
        let _: &[bool] = typed(&it.is_dry_run);
    }
};
const _: () = {
    fn literal<'own>() -> portal::Wish<'own> {
        portal::Wish { name: any(), drawing: any(), partner: any(), is_dry_run: any() }
    }
};
const _: () = {
    fn implements<'own>(it: portal::Wish<'own>) -> impl Clone + Copy + Send + Sync {
        it
    }
};

use portal::Zoning as _;
const _: () = {
    fn fields(it: &portal::Zoning) {
        let _: &[fn(
            &vault::instance::Instance,
            portal::Wish<'_>,
        ) -> error::Result<portal::Fitted>] = typed(&it.0);
    }
};
const _: () = {
    fn literal() -> portal::Zoning {
        portal::Zoning(any())
    }
};
const _: () = {
    fn implements(it: portal::Zoning) -> impl Clone + Copy + Send + Sync {
        it
    }
};

use portal::routes as _;
const _: () = {
    fn calls(
        a0: &'static server::Service,
        a1: portal::Options,
    ) -> error::Result<axum::routing::Router> {
        portal::routes(a0, a1)
    }
};

use portal::routes_of_demo as _;
const _: () = {
    fn calls(
        a0: &'static server::Service,
        a1: portal::Options,
        a2: portal::Demo,
    ) -> error::Result<axum::routing::Router> {
        portal::routes_of_demo(a0, a1, a2)
    }
};

use portal::with_zones as _;
const _: () = {
    fn calls(a0: axum::routing::Router, a1: portal::Zoning) -> axum::routing::Router {
        portal::with_zones(a0, a1)
    }
};
const _: () = {
    fn fields<'own>(it: &portal::Wish<'own>) {
        let _: &[&'own str] = typed(&it.name);
        let _: &[&'own portal::Drawing] = typed(&it.drawing);
        let _: &[Option<&'own engine::run::Partner>] = typed(&it.partner);
        let _: &[bool] = typed(&it.is_dry_run);
    }
};
