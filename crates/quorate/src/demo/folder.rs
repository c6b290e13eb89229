//! The demo's folder: the size that it was made with, and its data folder.

use std::fs;
use std::num::NonZeroU64;
use std::path::{Path, PathBuf};

use error::{Code, Error, Result, io_error};
use planning::product;
use serde::{Deserialize, Serialize};
use vault::instance::Instance;

/// Where the demo is written, and what was asked of its operator.
pub struct Settings {
    pub dir: PathBuf,
    pub subscribers: Option<u32>,
    pub days: Option<u16>,
    pub months: Option<u8>,
    pub seed: Option<u64>,
    pub fixed_prices: bool,
    pub west_end: bool,
}

/// What a demo folder was made with.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Size {
    pub subscribers: u32,
    pub days: u16,
    /// The demos of earlier versions had one month.
    #[serde(default = "one")]
    pub months: u8,
    pub seed: u64,
    #[serde(default)]
    pub market: Market,
}

/// Where the operator's customers live.
#[derive(Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Market {
    /// Any number of them, in the postcode areas from Stevenage outwards.
    #[default]
    Stevenage,
    /// Two in five people of one town, on days that run from September into October.
    Luton,
    /// Any number of them, from the west of London outwards.
    WestEnd,
}

const fn one() -> u8 {
    1
}

/// Small groups are hidden, so only a real operator's density shows what one would get. Luton's districts are of a
/// city's size, and few enough for three whole weeks in a short run. Seed 1 would put three of its four sensitive places,
/// where nobody is counted, into the district of the stadium.
const TOWN: Size =
    Size { subscribers: 97_000, days: 11, months: 2, seed: 2, market: Market::Luton };

/// What `--subscribers` and `--fixed-prices` start from.
const REGION: Size =
    Size { subscribers: 100_000, days: 7, seed: 1, market: Market::Stevenage, ..TOWN };

/// The size of the folder's demo, or of a new one. A folder of another demo is not touched.
pub fn claim(demo: &Settings) -> Result<Size> {
    let path = demo.dir.join("demo.json");
    let asked = |rest: Size| Size {
        subscribers: demo.subscribers.unwrap_or(rest.subscribers),
        days: demo.days.unwrap_or(rest.days),
        months: demo.months.unwrap_or(rest.months),
        seed: demo.seed.unwrap_or(rest.seed),
        market: if demo.west_end { Market::WestEnd } else { rest.market },
    };
    if let Ok(text) = fs::read_to_string(&path) {
        return serde_json::from_str(&text).ok().filter(|it| asked(*it) == *it).ok_or_else(|| {
            Error::input(Code::I62, "this folder contains a demo of another size")
                .at(format!("{}: {text}", path.display()))
                .allowed("the same --subscribers, --days, --months and --seed")
                .remedy("choose another --dir, or remove the folder")
        });
    }
    if fs::read_dir(&demo.dir).is_ok_and(|mut it| it.next().is_some()) {
        return Err(Error::input(Code::I62, "this folder is not empty and contains no demo")
            .at(demo.dir.display())
            .remedy("choose another --dir"));
    }
    let size = asked(if demo.subscribers.is_some() || demo.fixed_prices { REGION } else { TOWN });
    let text = serde_json::to_string(&size).map_err(|it| Error::fault_from(Code::F20, it))?;
    let made = fs::create_dir_all(&demo.dir).and_then(|()| fs::write(&path, text));
    made.map(|()| size).map_err(|cause| io_error("write", &path, &cause))
}

/// The data folder, with the default policy for the operator's areas.
pub fn data(demo: &Settings, areas: &[String]) -> Result<Instance> {
    let dir = &demo.dir;
    let root = dir.join("data");
    if root.join("policy/policy.toml").exists() {
        let instance = Instance::open(&root)?;
        return if instance.config.synthetic {
            Ok(instance)
        } else {
            Err(Error::input(Code::I62, "this data folder is not marked as simulated")
                .at(root.display())
                .remedy("choose another --dir; `quorate serve` serves other data"))
        };
    }
    if root.exists() {
        fs::remove_dir_all(&root).map_err(|cause| io_error("clear", &root, &cause))?;
    }
    let instance = Instance::init(&root)?;
    // Releases and exports say that nobody exists.
    // A demo's keys go with the demo, whether its folder is copied, moved or removed.
    let lines = "synthetic = true\nkeys_dir = \"../keys\"\n";
    edit(&root.join("quorate.toml"), |text| {
        format!("{}\n{lines}", text.replace("name = \"data\"", "name = \"demo-mobile\""))
    })?;
    if !demo.fixed_prices {
        // Visitors from abroad, calls and megabytes are stored only on request.
        edit(&root.join("mapping/events.toml"), |text| {
            let text = text.replace("# type = ", "type = ").replace("# bytes = ", "bytes = ");
            text.replace("\n[columns]", "keep_visitors = true\n\n[columns]")
        })?;
    }
    let write = if demo.fixed_prices { product::write_preset } else { product::write_catalogue };
    write(&instance.policy_dir(), NonZeroU64::MIN)?;
    edit(&instance.policy_dir().join("policy.toml"), |text| {
        text.replace("coverage = []", &format!("coverage = {}", serde_json::json!(areas)))
    })?;
    Instance::open(&root)
}

fn edit(path: &Path, change: impl FnOnce(String) -> String) -> Result<()> {
    let text = fs::read_to_string(path).map_err(|cause| io_error("read", path, &cause))?;
    fs::write(path, change(text)).map_err(|cause| io_error("write", path, &cause))
}
