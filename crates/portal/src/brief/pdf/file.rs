//! Texts, shapes and one picture on pages of A4, as a PDF file (ISO 32000-1; its font as in section 9.7).
//!
//! The font is embedded. It has Latin, Greek and Cyrillic letters; scripts that need shaping are not laid out.

use std::collections::BTreeMap;
use std::io::Write;

use error::{Code, Error, Result};
use flate2::Compression;
use flate2::write::ZlibEncoder;
use pdf_writer::types::{
    CidFontType, FontFlags, LineJoinStyle, SystemInfo, TextRenderingMode, UnicodeCmap,
};
use pdf_writer::{Content, Filter, Name, Pdf, Rect, Ref, Str, TextStr};
use ttf_parser::{Face, GlyphId};

use super::logo::Picture;
use crate::map::drawing::Shape;

pub const WIDTH: f64 = 595.0;
pub const HEIGHT: f64 = 842.0;
const FONT: Name<'_> = Name(b"DejaVuSansCondensed");
const PICTURE: Name<'_> = Name(b"Logo");
/// Texts are written as the numbers of their glyphs.
const BY_GLYPH: SystemInfo<'_> =
    SystemInfo { registry: Str(b"Adobe"), ordering: Str(b"Identity"), supplement: 0 };

/// Red, green and blue, from 0 to 1.
pub type Colour = [f32; 3];

#[derive(Clone, Copy)]
pub struct Style {
    pub size: f64,
    pub is_bold: bool,
    pub colour: Colour,
}

impl Style {
    /// From one line to the next.
    pub fn leading(self) -> f64 {
        1.35 * self.size
    }
}

pub struct Font(Face<'static>);

impl Font {
    pub fn new() -> Result<Self> {
        let face = Face::parse(dejavu::sans_condensed::regular(), 0);
        face.map(Self).map_err(|cause| Error::fault_from(Code::F13, cause))
    }

    /// The font has Hebrew and Arabic letters, but they would run from left to right, so they count as missing.
    fn glyph(&self, letter: char) -> Option<GlyphId> {
        let runs_leftwards = matches!(letter, '\u{590}'..='\u{8FF}' | '\u{FB1D}'..='\u{FDFF}' | '\u{FE70}'..='\u{FEFC}');
        self.0.glyph_index(letter).filter(|_| !runs_leftwards)
    }

    pub fn prints(&self, text: &str) -> bool {
        text.is_ascii() || text.chars().all(|letter| self.glyph(letter).is_some())
    }
}

pub struct Paper {
    font: Font,
    finished: Vec<Content>,
    page: Content,
    /// The letter of each glyph that was used, so that the text can be searched and copied.
    letters: BTreeMap<u16, char>,
    picture: Option<Picture>,
}

#[expect(
    clippy::as_conversions,
    clippy::cast_possible_truncation,
    reason = "a page needs five digits"
)]
const fn points(length: f64) -> f32 {
    length as f32
}

/// From six hexadecimal digits.
pub fn colour(digits: &str) -> Colour {
    let [_, red, green, blue] = u32::from_str_radix(digits, 16).unwrap_or_default().to_be_bytes();
    [red, green, blue].map(|part| f32::from(part) / 255.0)
}

fn deflated(bytes: &[u8]) -> Result<Vec<u8>> {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::new(3));
    encoder
        .write_all(bytes)
        .and_then(|()| encoder.finish())
        .map_err(|cause| Error::fault_from(Code::F13, cause))
}

impl Paper {
    pub fn new() -> Result<Self> {
        Ok(Self {
            font: Font::new()?,
            finished: Vec::new(),
            page: Content::new(),
            letters: BTreeMap::new(),
            picture: None,
        })
    }

    /// That of the current page, from 1.
    pub const fn number(&self) -> usize {
        self.finished.len() + 1
    }

    pub fn turn(&mut self) {
        self.finished.push(std::mem::replace(&mut self.page, Content::new()));
    }

    fn glyph(&self, letter: char) -> GlyphId {
        self.font.glyph(letter).unwrap_or_default()
    }

    /// A length of the font, for a size of 1.
    fn scaled(&self, units: impl Into<f64>) -> f64 {
        units.into() / f64::from(self.font.0.units_per_em())
    }

    fn advance(&self, glyph: GlyphId) -> f64 {
        self.scaled(self.font.0.glyph_hor_advance(glyph).unwrap_or_default())
    }

    pub fn width(&self, text: &str, style: Style) -> f64 {
        style.size * text.chars().map(|letter| self.advance(self.glyph(letter))).sum::<f64>()
    }

    /// Lines that are no wider than this. A longer word is broken.
    pub fn wrapped(&self, text: &str, width: f64, style: Style) -> Vec<String> {
        let (mut lines, mut line, mut filled) = (Vec::new(), String::new(), 0.0);
        for letter in text.chars() {
            let advance = style.size * self.advance(self.glyph(letter));
            if letter != ' ' && filled + advance > width && !line.is_empty() {
                let rest = line.rfind(' ').map_or_default(|blank| line.split_off(blank + 1));
                filled = self.width(&rest, style);
                lines.push(std::mem::replace(&mut line, rest));
            }
            line.push(letter);
            filled += advance;
        }
        lines.extend((!line.is_empty()).then_some(line));
        lines
    }

    /// One line with its top left corner here. Bold letters are outlined as well as filled.
    pub fn text(&mut self, text: &str, [left, top]: [f64; 2], style: Style) {
        let mut glyphs = Vec::new();
        for letter in text.chars() {
            let GlyphId(glyph) = self.glyph(letter);
            self.letters.entry(glyph).or_insert(if glyph == 0 {
                char::REPLACEMENT_CHARACTER
            } else {
                letter
            });
            glyphs.extend(glyph.to_be_bytes());
        }
        let ([red, green, blue], size) = (style.colour, points(style.size));
        let mode =
            if style.is_bold { TextRenderingMode::FillStroke } else { TextRenderingMode::Fill };
        self.page
            .set_fill_rgb(red, green, blue)
            .set_stroke_rgb(red, green, blue)
            .set_line_width(size / 30.0);
        self.page.begin_text().set_font(FONT, size).set_text_rendering_mode(mode);
        self.page
            .next_line(points(left), points(HEIGHT - top) - size)
            .show(Str(&glyphs))
            .end_text();
    }

    pub fn fill(&mut self, [left, top, width, height]: [f64; 4], [red, green, blue]: Colour) {
        let [left, bottom, width, height] =
            [left, HEIGHT - top - height, width, height].map(points);
        self.page.set_fill_rgb(red, green, blue).rect(left, bottom, width, height).fill_nonzero();
    }

    /// Paths whose points are counted from `origin`.
    pub fn shape(&mut self, shape: &Shape, origin: [f64; 2]) {
        let [red, green, blue] = colour(shape.stroke);
        self.page.set_stroke_rgb(red, green, blue).set_line_width(points(shape.width));
        self.page.set_line_join(LineJoinStyle::RoundJoin);
        if let Some([red, green, blue]) = shape.fill.map(colour) {
            self.page.set_fill_rgb(red, green, blue);
        }
        for path in &shape.paths {
            for (position, [left, top]) in path.iter().enumerate() {
                let [left, bottom] = [origin[0] + left, HEIGHT - origin[1] - top].map(points);
                if position == 0 {
                    self.page.move_to(left, bottom);
                } else {
                    self.page.line_to(left, bottom);
                }
            }
        }
        if shape.fill.is_some() {
            self.page.fill_even_odd_and_stroke();
        } else {
            self.page.stroke();
        }
    }

    pub fn picture(&mut self, picture: Picture, [left, top, width, height]: [f64; 4]) {
        let placed = [width, 0.0, 0.0, height, left, HEIGHT - top - height].map(points);
        self.page.save_state().transform(placed).x_object(PICTURE).restore_state();
        self.picture = Some(picture);
    }

    pub fn finish(mut self, title: &str, language: &str) -> Result<Vec<u8>> {
        self.turn();
        let (mut pdf, mut next) = (Pdf::new(), Ref::new(1));
        let (tree, picture) = (next.bump(), self.picture.as_ref().map(|_| next.bump()));
        pdf.catalog(next.bump()).pages(tree).lang(TextStr(language));
        pdf.document_info(next.bump()).title(TextStr(title));
        let font = self.embed_font(&mut pdf, &mut next)?;
        if let Some((id, Picture { width, height, pixels })) = picture.zip(self.picture) {
            let (pixels, [width, height]) =
                (deflated(&pixels)?, [width, height].map(|side| i32::try_from(side).unwrap_or(1)));
            let mut image = pdf.image_xobject(id, &pixels);
            image.filter(Filter::FlateDecode);
            image.width(width).height(height).bits_per_component(8).color_space().device_rgb();
        }
        let mut pages = Vec::new();
        for content in self.finished {
            let (id, stream) = (next.bump(), next.bump());
            pdf.stream(stream, &deflated(&content.finish())?).filter(Filter::FlateDecode);
            let mut page = pdf.page(id);
            page.parent(tree)
                .media_box(Rect::new(0.0, 0.0, points(WIDTH), points(HEIGHT)))
                .contents(stream);
            let mut resources = page.resources();
            resources.fonts().pair(FONT, font);
            resources.x_objects().pairs(picture.map(|picture| (PICTURE, picture)));
            pages.push(id);
        }
        pdf.pages(tree).count(i32::try_from(pages.len()).unwrap_or(i32::MAX)).kids(pages);
        Ok(pdf.finish())
    }

    fn embed_font(&self, pdf: &mut Pdf, next: &mut Ref) -> Result<Ref> {
        let [font, glyphs, descriptor, file, to_letters] = [(); 5].map(|()| next.bump());
        pdf.type0_font(font)
            .base_font(FONT)
            .encoding_predefined(Name(b"Identity-H"))
            .descendant_font(glyphs)
            .to_unicode(to_letters);
        let mut letters = UnicodeCmap::new(Name(b"Letters"), BY_GLYPH);
        {
            let mut by_glyph = pdf.cid_font(glyphs);
            by_glyph
                .subtype(CidFontType::Type2)
                .base_font(FONT)
                .system_info(BY_GLYPH)
                .font_descriptor(descriptor);
            let mut widths = by_glyph.cid_to_gid_map_predefined(Name(b"Identity")).widths();
            for (&glyph, &letter) in &self.letters {
                widths.consecutive(glyph, [points(1_000.0 * self.advance(GlyphId(glyph)))]);
                letters.pair(glyph, letter);
            }
        }
        pdf.cmap(to_letters, &letters.finish());
        let (bounds, thousandths) =
            (self.font.0.global_bounding_box(), |units: i16| points(1_000.0 * self.scaled(units)));
        let [left, bottom, right, top] =
            [bounds.x_min, bounds.y_min, bounds.x_max, bounds.y_max].map(thousandths);
        let [ascent, descent] = [self.font.0.ascender(), self.font.0.descender()].map(thousandths);
        pdf.font_descriptor(descriptor)
            .name(FONT)
            .flags(FontFlags::SYMBOLIC)
            .bbox(Rect::new(left, bottom, right, top))
            .italic_angle(0.0)
            .ascent(ascent)
            .descent(descent)
            .cap_height(ascent)
            .stem_v(80.0)
            .font_file2(file);
        let bytes = dejavu::sans_condensed::regular();
        pdf.stream(file, &deflated(bytes)?)
            .filter(Filter::FlateDecode)
            .pair(Name(b"Length1"), i32::try_from(bytes.len()).unwrap_or(0));
        Ok(font)
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn scripts_that_would_be_boxes_or_backwards_are_known() {
        let font = super::Font::new().unwrap();
        assert!(["Łódź", "Αθήνα", "Київ"].iter().all(|name| font.prints(name)));
        assert!(!["ঢাকা", "東京", "القاهرة", "חיפה"].iter().any(|name| font.prints(name)));
    }
}
