//! The mark and the notice that label every file of a twin as synthetic.

/// The mark: the first column of every row, a key of every JSON and Parquet file.
pub const MARK: &str = "synthetic";

/// What every file of a twin says about itself.
pub const NOTICE: &str = "Made by a program from released numbers: nobody here exists. \
    Exempt from \"50 or more\". Never to be mixed with releases.";
