//! The name and logo of a reseller, at the top of a workbook's cover.

use rust_xlsxwriter::{Format, FormatAlign, Image, Worksheet, XlsxError};

use super::text::text;

/// The box that a logo is fitted into, in pixels.
const LOGO_WIDTH: u32 = 220;
const LOGO_HEIGHT: u32 = 64;

/// 4,000 pixels a side: a small file can unpack to a picture that stalls its reader's program.
const SIDE_MAX: f64 = 4_000.0;

/// Who hands a workbook on.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Brand {
    /// Its name.
    pub name: String,
    /// A picture that [`logo_media_type`] accepts.
    pub logo: Option<Vec<u8>>,
}

impl Brand {
    /// The width of its logo over the height.
    #[must_use]
    pub fn logo_aspect_ratio(&self) -> Option<f64> {
        let image = Image::new_from_buffer(self.logo.as_ref()?).ok()?;
        Some(image.width() / image.height())
    }
}

/// The media type of a PNG or JPEG file that a workbook can hold; `None` for anything else, such as SVG, which can carry script.
#[must_use]
pub fn logo_media_type(file: &[u8]) -> Option<&'static str> {
    let (kind, end): (_, &[u8]) = match file {
        [0x89, b'P', b'N', b'G', ..] => ("image/png", b"IEND"),
        [0xFF, 0xD8, 0xFF, ..] => ("image/jpeg", &[0xFF, 0xD9]),
        _ => return None,
    };
    let image = Image::new_from_buffer(file).ok()?;
    let is_whole = file.windows(end.len()).any(|it| it == end);
    (is_whole && image.width().max(image.height()) <= SIDE_MAX).then_some(kind)
}

/// Writes a brand into the first row, if there is one. Returns the first free row.
pub(super) fn write(sheet: &mut Worksheet, brand: Option<&Brand>) -> Result<u32, XlsxError> {
    let Some(brand) = brand else { return Ok(0) };
    if let Some(logo) = &brand.logo {
        let image = Image::new_from_buffer(logo)?.set_alt_text(&brand.name);
        sheet.set_row_height_pixels(0, LOGO_HEIGHT + 8)?;
        sheet.insert_image_with_offset(
            0,
            0,
            &image.set_scale_to_size(LOGO_WIDTH, LOGO_HEIGHT, true),
            4,
            4,
        )?;
    }
    let large = Format::new().set_bold().set_font_size(18).set_align(FormatAlign::VerticalCenter);
    sheet.write_string_with_format(
        0,
        u16::from(brand.logo.is_some()),
        text(&brand.name),
        &large,
    )?;
    Ok(1)
}
