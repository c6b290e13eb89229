//! The look and the charts that all pages share. NOTICE says whose the libraries are.

/// The style sheet; it follows [`crate::report::PALETTE`], which has its colours.
pub const STYLE: &str = include_str!("../assets/style.css");

/// Draws each `.chart` from the table beside it; it follows [`D3`] and [`PLOT`].
pub const CHARTS: &str = include_str!("../assets/chart.js");

/// D3 as its makers publish it, in gzip.
pub const D3: &[u8] = include_bytes!("../assets/d3.min.js.gz");

/// Observable Plot as its makers publish it, in gzip.
pub const PLOT: &[u8] = include_bytes!("../assets/plot.umd.min.js.gz");
