//! The PDF/A-3b file: page contents, embedded fonts, the attached XML, and XMP metadata.
//!
//! This replaces krilla, whose metadata cannot hold the Factur-X fields.

use std::collections::BTreeMap;
use std::io::Write;

use chrono::{Datelike, NaiveDate};
use domain::Language;
use flate2::{Compression, write::ZlibEncoder};
use pdf_writer::types::{AssociationKind, CidFontType, FontFlags, OutputIntentSubtype, SystemInfo, UnicodeCmap};
use pdf_writer::{Content, Date, Filter, Finish, Name, Pdf, Rect, Ref, Str, TextStr};
use sha2::{Digest, Sha256};
use subsetter::GlyphRemapper;

use crate::Logo;
use crate::fonts::{FontId, Fonts};
use crate::pages::{Mark, PAGE_HEIGHT, PAGE_WIDTH, Page};
use crate::text::Cluster;
use crate::wording::escape;

const ATTACHMENT: &str = "factur-x.xml";
/// The colour profile that PDF/A requires: sGrey from Compact ICC Profiles by Clinton Ingram (CC0).
const GRAY_PROFILE: &[u8] = include_bytes!("sGrey-v4.icc");
const LOGO: Name<'_> = Name(b"Logo");
const IDENTITY: SystemInfo<'_> = SystemInfo { registry: Str(b"Adobe"), ordering: Str(b"Identity"), supplement: 0 };

/// The glyphs that a document uses of one font, and the text that each stands for.
#[derive(Default)]
struct Subset {
    glyphs: GlyphRemapper,
    texts: BTreeMap<u16, String>,
}

type Subsets = BTreeMap<FontId, Subset>;

/// A document's metadata.
pub struct About<'a> {
    pub title: &'a str,
    pub author: &'a str,
    pub date: NaiveDate,
    pub language: Language,
}

pub fn write(
    about: &About<'_>,
    pages: &[Page],
    logo: Option<&Logo>,
    fonts: &Fonts<'_>,
    xml: Option<&str>,
) -> Result<Vec<u8>, subsetter::Error> {
    let mut pdf = Pdf::new();
    let mut next = Ref::new(1);
    let [catalog, tree, metadata, profile, attachment] = [(); 5].map(|()| next.bump());
    let mut subsets = Subsets::new();
    let contents: Vec<Vec<u8>> = pages.iter().map(|page| draw(page, fonts, &mut subsets)).collect();
    let mut embedded = Vec::new();
    for (font, subset) in &subsets {
        embedded.push((Name(font.name().as_bytes()), embed(&mut pdf, &mut next, fonts, *font, subset)?));
    }

    let logo = logo.map(|logo| embed_logo(&mut pdf, next.bump(), logo));

    let mut kids = Vec::new();
    for content in &contents {
        let (id, stream) = (next.bump(), next.bump());
        kids.push(id);
        pdf.stream(stream, &deflate(content)).filter(Filter::FlateDecode);
        let mut page = pdf.page(id);
        page.parent(tree).media_box(Rect::new(0.0, 0.0, PAGE_WIDTH, PAGE_HEIGHT)).contents(stream);
        let mut resources = page.resources();
        resources.fonts().pairs(embedded.iter().copied());
        if let Some(logo) = logo {
            resources.x_objects().pair(LOGO, logo);
        }
    }
    pdf.pages(tree).count(kids.len() as i32).kids(kids);

    let xmp = xmp(about, xml.is_some());
    pdf.metadata(metadata, xmp.as_bytes());
    pdf.icc_profile(profile, GRAY_PROFILE).n(1);
    let mut catalog = pdf.catalog(catalog);
    catalog.pages(tree).metadata(metadata).lang(TextStr(about.language.as_str()));
    catalog
        .output_intents()
        .push()
        .subtype(OutputIntentSubtype::PDFA)
        .output_condition_identifier(TextStr("sGrey"))
        .dest_output_profile(profile);
    if xml.is_some() {
        catalog.names().embedded_files().names().insert(Str(ATTACHMENT.as_bytes()), attachment);
        catalog.insert(Name(b"AF")).array().item(attachment);
    }
    catalog.finish();
    if let Some(xml) = xml {
        attach(&mut pdf, attachment, next.bump(), about.date, xml);
    }
    let id = Sha256::digest(pdf.as_bytes())[..16].to_vec();
    pdf.set_file_id((id.clone(), id));
    Ok(pdf.finish())
}

/// Uses a calibrated colour space, because PDF/A allows no device RGB beside the grey output intent.
fn embed_logo(pdf: &mut Pdf, id: Ref, logo: &Logo) -> Ref {
    let mut image = pdf.image_xobject(id, &logo.pixels);
    image.filter(Filter::FlateDecode);
    image.width(logo.width.cast_signed()).height(logo.height.cast_signed()).bits_per_component(8);
    image.color_space().srgb();
    id
}

pub fn deflate(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(bytes).and_then(|()| encoder.finish()).expect("writing to memory succeeds")
}

fn draw(page: &Page, fonts: &Fonts<'_>, subsets: &mut Subsets) -> Vec<u8> {
    let mut content = Content::new();
    for mark in page {
        match mark {
            Mark::Rule { x, y, width, gray } => {
                content.set_fill_gray(*gray).rect(*x, PAGE_HEIGHT - y, *width, 0.5).fill_nonzero();
            }
            Mark::Logo { x, bottom, width, height } => {
                content.save_state().transform([*width, 0.0, 0.0, *height, *x, PAGE_HEIGHT - bottom]);
                content.x_object(LOGO).restore_state();
            }
            Mark::Text { x, baseline, style, clusters } => {
                content.set_fill_gray(style.gray).begin_text();
                let mut pen = Pen { content: &mut content, fonts, x: *x, y: PAGE_HEIGHT - baseline, size: style.size };
                for run in clusters.chunk_by(|left, right| left.font == right.font) {
                    pen.run(run, subsets.entry(run[0].font).or_default());
                }
                content.end_text();
            }
        }
    }
    content.finish().into_vec()
}

/// Draws one line of text from left to right.
struct Pen<'a, 'f> {
    content: &'a mut Content,
    fonts: &'a Fonts<'f>,
    x: f32,
    y: f32,
    size: f32,
}

impl Pen<'_, '_> {
    /// Draws clusters of one font.
    fn run(&mut self, clusters: &[Cluster], subset: &mut Subset) {
        self.content.set_font(Name(clusters[0].font.name().as_bytes()), self.size);
        // Readers copy and search text through the font's map from glyphs to text. Other clusters carry their own text.
        let mut is_mapped = |cluster: &Cluster| match &cluster.glyphs[..] {
            [glyph] => *subset.texts.entry(glyph.id).or_insert_with(|| cluster.text.clone()) == cluster.text,
            _ => false,
        };
        let clusters: Vec<(bool, &Cluster)> = clusters.iter().map(|cluster| (is_mapped(cluster), cluster)).collect();
        for group in clusters.chunk_by(|left, right| left.0 && right.0) {
            let (is_mapped, first) = group[0];
            if !is_mapped {
                let mut span = self.content.begin_marked_content_with_properties(Name(b"Span"));
                span.properties().actual_text(TextStr(&first.text));
            }
            self.show(first.font, group.iter().map(|(_, cluster)| *cluster), &mut subset.glyphs);
            if !is_mapped {
                self.content.end_marked_content();
            }
        }
    }

    fn show<'c>(&mut self, font: FontId, clusters: impl Iterator<Item = &'c Cluster>, used: &mut GlyphRemapper) {
        let mut placed = Vec::new();
        for cluster in clusters {
            placed
                .extend(cluster.glyphs.iter().map(|it| (it.id, self.x + it.x * self.size, self.y + it.y * self.size)));
            self.x += cluster.width * self.size;
        }
        for level in placed.chunk_by(|left, right| left.2 == right.2) {
            let (_, mut position, y) = level[0];
            self.content.set_text_matrix([1.0, 0.0, 0.0, 1.0, position, y]);
            let mut operation = self.content.show_positioned();
            let mut items = operation.items();
            for (glyph, x, _) in level {
                let adjustment = ((position - x) / self.size * 1000.0).round();
                if adjustment != 0.0 {
                    items.adjust(adjustment);
                }
                items.show(Str(&used.remap(*glyph).to_be_bytes()));
                position += (self.fonts.advance(font, *glyph) - adjustment / 1000.0) * self.size;
            }
        }
    }
}

fn embed(
    pdf: &mut Pdf,
    next: &mut Ref,
    fonts: &Fonts<'_>,
    font: FontId,
    subset: &Subset,
) -> Result<Ref, subsetter::Error> {
    let [id, descendant, descriptor, file, to_unicode] = [(); 5].map(|()| next.bump());
    let program = subsetter::subset(fonts.file(font), 0, &subset.glyphs)?;
    // Six letters mark a subset, and keep different subsets apart when PDFs are merged.
    let tag: String = Sha256::digest(&program)[..6].iter().map(|byte| char::from(b'A' + byte % 26)).collect();
    let name = format!("{tag}+{}", font.name());
    let name = Name(name.as_bytes());
    pdf.type0_font(id)
        .base_font(name)
        .encoding_predefined(Name(b"Identity-H"))
        .descendant_font(descendant)
        .to_unicode(to_unicode);
    pdf.cid_font(descendant)
        .subtype(CidFontType::Type2)
        .base_font(name)
        .system_info(IDENTITY)
        .font_descriptor(descriptor)
        .cid_to_gid_map_predefined(Name(b"Identity"))
        .widths()
        .consecutive(0, subset.glyphs.remapped_gids().map(|glyph| fonts.advance(font, glyph) * 1000.0));

    let face = fonts.face(font);
    let scaled = |units: i16| fonts.em(font, units) * 1000.0;
    let bounds = face.global_bounding_box();
    pdf.font_descriptor(descriptor)
        .name(name)
        .flags(FontFlags::SYMBOLIC)
        .bbox(Rect::new(scaled(bounds.x_min), scaled(bounds.y_min), scaled(bounds.x_max), scaled(bounds.y_max)))
        .italic_angle(0.0)
        .ascent(scaled(face.ascender()))
        .descent(scaled(face.descender()))
        .cap_height(scaled(face.capital_height().unwrap_or(face.ascender())))
        .stem_v(80.0)
        .font_file2(file);
    pdf.stream(file, &deflate(&program)).filter(Filter::FlateDecode).pair(Name(b"Length1"), program.len() as i32);

    let mut map = UnicodeCmap::new(Name(b"Custom"), IDENTITY);
    for (glyph, text) in &subset.texts {
        map.pair_with_multiple(subset.glyphs.get(*glyph).unwrap_or_default(), text.chars());
    }
    pdf.stream(to_unicode, &deflate(&map.finish())).filter(Filter::FlateDecode);
    Ok(id)
}

fn attach(pdf: &mut Pdf, id: Ref, stream: Ref, day: NaiveDate, xml: &str) {
    let date = Date::new(day.year() as u16).month(day.month() as u8).day(day.day() as u8);
    let compressed = deflate(xml.as_bytes());
    let mut file = pdf.embedded_file(stream, &compressed);
    file.subtype(Name(b"text/xml")).filter(Filter::FlateDecode);
    file.params().size(xml.len() as i32).modification_date(date);
    file.finish();
    pdf.file_spec(id)
        .path(Str(ATTACHMENT.as_bytes()))
        .unic_file(TextStr(ATTACHMENT))
        .description(TextStr("Factur-X invoice"))
        .association_kind(AssociationKind::Alternative)
        .embedded_file_with_unicode(stream);
}

fn xmp(about: &About<'_>, has_xml: bool) -> String {
    let (title, author, date) = (escape(about.title), escape(about.author), about.date);
    let factur_x = if has_xml { include_str!("factur-x.xmp") } else { "" };
    format!(
        r#"<?xpacket begin="{BYTE_ORDER_MARK}" id="W5M0MpCehiHzreSzNTczkc9d"?>
<x:xmpmeta xmlns:x="adobe:ns:meta/">
<rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
<rdf:Description rdf:about="" xmlns:pdfaid="http://www.aiim.org/pdfa/ns/id/" xmlns:dc="http://purl.org/dc/elements/1.1/"
    xmlns:xmp="http://ns.adobe.com/xap/1.0/" xmlns:pdf="http://ns.adobe.com/pdf/1.3/">
  <pdfaid:part>3</pdfaid:part>
  <pdfaid:conformance>B</pdfaid:conformance>
  <dc:title><rdf:Alt><rdf:li xml:lang="x-default">{title}</rdf:li></rdf:Alt></dc:title>
  <dc:creator><rdf:Seq><rdf:li>{author}</rdf:li></rdf:Seq></dc:creator>
  <xmp:CreateDate>{date}</xmp:CreateDate>
  <pdf:Producer>Prost</pdf:Producer>
</rdf:Description>
{factur_x}</rdf:RDF>
</x:xmpmeta>
<?xpacket end="r"?>"#,
        BYTE_ORDER_MARK = '\u{feff}',
    )
}
