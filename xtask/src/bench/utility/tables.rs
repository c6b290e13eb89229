//! The tables that are released, and the tools that release them.

/// A table and how each tool releases it.
pub(super) struct Table {
    /// As `pairs.py` names it.
    pub(super) name: &'static str,
    /// What it is, in words.
    pub(super) title: &'static str,
    /// The contribution bounds, the same for all tools: at or next to the one where hard bounding has the least error.
    pub(super) limits: &'static [u32],
    /// Our settings: a hard limit as the others have; a limit that is measured, as releases do; the same with weights of an
    /// earlier release, as presence has them.
    pub(super) ours: &'static [&'static str],
}

/// The tables of the three products, and two that are harder than they are.
pub(super) const TABLES: [Table; 7] = [
    Table {
        name: "sector_age",
        title: "Residents by sector and age band (one cell a person)",
        limits: &[1],
        ours: &["hard=1"],
    },
    Table {
        name: "site",
        title: "Web audience by site",
        limits: &[32],
        ours: &["hard=32", "measured=1024"],
    },
    Table {
        name: "site_age",
        title: "Web audience by site and age band",
        limits: &[32, 16],
        ours: &["hard=32", "hard=16", "measured=1024"],
    },
    Table {
        name: "site_gender_age",
        title: "Web audience by site, gender and age band (finer than the policy's tables)",
        limits: &[32],
        ours: &["hard=32", "measured=1024"],
    },
    Table {
        name: "category_age",
        title: "Web audience by category and age band",
        limits: &[16],
        ours: &["hard=16", "measured=1024"],
    },
    Table {
        name: "presence",
        title: "Presence by district, hour and kind of day",
        limits: &[64],
        ours: &["hard=64", "measured=1024", "prior=1024/64/200"],
    },
    Table {
        name: "real_areas",
        title: "Real visits by area of a web site",
        limits: &[12],
        ours: &["hard=12", "measured=1024"],
    },
];

/// The other tools that release them.
#[derive(Clone, Copy)]
pub(super) enum Peer {
    SmartNoise,
    PipelineDp,
    OpenDp,
}

impl Peer {
    pub(super) const ALL: [Self; 3] = [Self::SmartNoise, Self::PipelineDp, Self::OpenDp];

    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::SmartNoise => "smartnoise-sql",
            Self::PipelineDp => "pipeline-dp",
            Self::OpenDp => "opendp",
        }
    }

    /// Each gets its own environment, because they need different versions of the same packages.
    pub(super) const fn packages(self) -> &'static [&'static str] {
        match self {
            Self::SmartNoise => {
                &["smartnoise-sql==1.0.10", "opendp==0.14.2", "pandas==2.3.3", "numpy==2.4.6"]
            }
            Self::PipelineDp => {
                &["pipeline-dp==0.3.1", "python-dp==1.1.5", "dp-accounting==0.6.0", "numpy==2.4.6"]
            }
            Self::OpenDp => &["opendp==0.16.0", "numpy==2.4.6"],
        }
    }

    /// Takes the pairs, a folder for its output, L and the number of repeats.
    pub(super) fn program(self) -> String {
        let own = match self {
            Self::SmartNoise => include_str!("smartnoise.py"),
            Self::PipelineDp => include_str!("pipelinedp.py"),
            Self::OpenDp => include_str!("opendp.py"),
        };
        format!("{}{own}", include_str!("said.py"))
    }
}
