//! Holds GeoJSON against its limits as its bytes pass, before anything of it is kept.

use std::io::{BufRead, BufReader, Read};

use super::record::{BYTES_MOST, Parsed, TOO_LARGE, check_count};

/// 128 levels, which is where `serde_json` stops.
const DEPTH_MOST: usize = 128;

/// Refuses a text with too many bytes, features, corners or levels. Whether it is JSON is left to its parser.
pub fn check(text: impl Read, corners_most: usize) -> Parsed {
    let mut text = BufReader::with_capacity(1 << 16, text);
    let (mut bytes, mut depth, mut features, mut corners) = (0, 0_usize, 0, 0);
    let (mut is_quoted, mut is_escaped, mut is_innermost) = (false, false, false);
    loop {
        let piece = text.fill_buf()?;
        for byte in piece {
            match byte {
                _ if is_escaped => is_escaped = false,
                b'"' => is_quoted = !is_quoted,
                _ if is_quoted => is_escaped = *byte == b'\\',
                b'{' | b'[' => {
                    // A feature is an object in a list of the outermost one, and a corner is a list without another in it.
                    features += usize::from(*byte == b'{' && depth == 2);
                    is_innermost = *byte == b'[';
                    depth += 1;
                    if depth > DEPTH_MOST {
                        return Err(format!("it is nested more than {DEPTH_MOST} deep").into());
                    }
                }
                b'}' | b']' => {
                    corners += usize::from(std::mem::take(&mut is_innermost));
                    depth = depth.saturating_sub(1);
                }
                _ => {}
            }
        }
        let length = piece.len();
        text.consume(length);
        bytes += u64::try_from(length)?;
        check_count(features)?;
        if corners > corners_most {
            return Err(format!(
                "it has more than {corners_most} corners; use generalised boundaries"
            )
            .into());
        }
        if bytes > BYTES_MOST {
            return Err(TOO_LARGE.into());
        }
        if length == 0 {
            return Ok(());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_refused_before_its_end_is_read() {
        let refusal = |first: String| {
            let endless = first.as_bytes().chain(std::io::repeat(b' '));
            check(endless, 10).unwrap_err().to_string()
        };
        assert!(
            refusal(format!(r#"{{"features":[{}"#, "{},".repeat(1_000_001))).contains("features")
        );
        assert!(refusal("[1,2],".repeat(11)).contains("corners"));
        assert!(refusal("[".repeat(129)).contains("nested"));
        check(format!(r#"{{"name":"\"{}"}}"#, "[".repeat(200)).as_bytes(), 10).unwrap();
    }
}
