//! A reseller's logo as the pixels that a PDF takes.

use zune_jpeg::JpegDecoder;
use zune_png::PngDecoder;
use zune_png::zune_core::bytestream::ZCursor;
use zune_png::zune_core::options::DecoderOptions;

/// A small file can hold a huge picture.
const SIDE_MAX: usize = 4_096;

pub struct Picture {
    pub width: usize,
    pub height: usize,
    /// Red, green and blue of each pixel, on white.
    pub pixels: Vec<u8>,
}

/// None unless it is a whole PNG or JPEG file; the report then has the brand's name alone.
pub fn decoded(file: &[u8]) -> Option<Picture> {
    let options = DecoderOptions::default()
        .set_max_width(SIDE_MAX)
        .set_max_height(SIDE_MAX)
        .png_set_strip_to_8bit(true);
    let (samples, (width, height)) = if file.starts_with(b"\x89PNG") {
        let mut decoder = PngDecoder::new_with_options(ZCursor::new(file), options);
        (decoder.decode_raw().ok()?, decoder.dimensions()?)
    } else {
        let mut decoder = JpegDecoder::new_with_options(ZCursor::new(file), options);
        (decoder.decode().ok()?, decoder.dimensions()?)
    };
    let on_white = |colour: u8, opacity: u8| {
        255 - u8::try_from(u16::from(255 - colour) * u16::from(opacity) / 255).unwrap_or(u8::MAX)
    };
    let channels = samples.len().checked_div(width * height).filter(|channels| *channels > 0)?;
    let pixels = samples.chunks(channels).flat_map(|pixel| match *pixel {
        [grey] => [grey; 3],
        [grey, opacity] => [on_white(grey, opacity); 3],
        [red, green, blue] => [red, green, blue],
        [red, green, blue, opacity] => [red, green, blue].map(|colour| on_white(colour, opacity)),
        _ => [u8::MAX; 3],
    });
    Some(Picture { width, height, pixels: pixels.collect() })
}
