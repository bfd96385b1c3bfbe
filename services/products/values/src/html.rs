//! HTML descriptions: sanitising, and conversion to plain text.

use std::borrow::Cow;
use std::collections::{HashMap, HashSet};
use std::sync::LazyLock;

use ammonia::Builder;
pub use html_limits::{TooComplex, check, source_of, video_link};

/// Allowed elements that start a new line.
const BLOCKS: [&str; 25] = [
    "p",
    "div",
    "blockquote",
    "pre",
    "hr",
    "h1",
    "h2",
    "h3",
    "h4",
    "h5",
    "h6",
    "ul",
    "ol",
    "li",
    "dl",
    "dt",
    "dd",
    "table",
    "caption",
    "thead",
    "tbody",
    "tfoot",
    "tr",
    "figure",
    "figcaption",
];
/// The other allowed elements.
const INLINE: [&str; 18] = [
    "a", "b", "strong", "i", "em", "u", "s", "del", "ins", "sub", "sup", "small", "mark", "code", "br", "img", "td",
    "th",
];
/// Elements that are removed together with their contents.
const REMOVED: [&str; 11] =
    ["script", "style", "iframe", "noscript", "noembed", "noframes", "object", "template", "title", "svg", "select"];
/// Blocks that become a `div`, so that their texts do not run together.
const SECTIONS: [&str; 9] =
    ["section", "article", "header", "footer", "aside", "details", "summary", "center", "address"];
/// Common elements of which only the contents are kept.
const UNWRAPPED: [&str; 9] = ["span", "font", "meta", "html", "body", "video", "audio", "embed", "link"];
/// Elements whose removal a reader notices.
const EMBEDDED: [&str; 8] = ["iframe", "video", "audio", "embed", "object", "svg", "script", "form"];

/// Removing an element can leave markup that parses differently, so cleaning is repeated until nothing changes.
const PASSES: usize = 8;

const IMAGE_TYPES: [&str; 6] = ["jpg", "jpeg", "png", "gif", "webp", "avif"];
/// Parts of the URLs at which WordPress and Shopify serve a shop's uploads.
const UPLOAD_FOLDERS: [&str; 3] = ["/wp-content/uploads/", "//cdn.shopify.com/", "/cdn/shop/"];

static SANITIZER: LazyLock<Builder<'static>> = LazyLock::new(|| sanitizer(is_image_url));
static HTTP_SANITIZER: LazyLock<Builder<'static>> =
    LazyLock::new(|| sanitizer(|url| is_image_url(url) || url.starts_with("http://")));

fn sanitizer(is_image: fn(&str) -> bool) -> Builder<'static> {
    let attributes = [
        ("a", &["href", "title"][..]),
        ("img", &["src", "alt", "width", "height"]),
        ("ol", &["start"]),
        ("td", &["colspan", "rowspan"]),
        ("th", &["colspan", "rowspan", "scope"]),
    ];
    let mut builder = Builder::empty();
    builder
        .tags(BLOCKS.into_iter().chain(INLINE).chain(SECTIONS).collect())
        .clean_content_tags(HashSet::from(REMOVED))
        .generic_attributes(HashSet::new())
        .tag_attributes(HashMap::from(attributes.map(|(tag, names)| (tag, names.iter().copied().collect()))))
        .url_schemes(HashSet::from(["https", "http", "mailto", "tel"]))
        .link_rel(Some("noopener noreferrer nofollow"))
        .attribute_filter(move |_, attribute, value| match attribute {
            "src" if value.starts_with("//") => Some(format!("https:{value}").into()),
            _ => (attribute != "src" || is_image(value)).then_some(Cow::Borrowed(value)),
        });
    builder
}

/// Removes everything but formatting, lists, tables, headings, links, videos and images. `h1` becomes `h2`, because
/// the product's name is the page's heading. Sanitising the result again does not change it.
pub fn sanitize(html: &str) -> Result<String, TooComplex> {
    sanitize_with(&SANITIZER, html)
}

/// Like [`sanitize`], but keeps images at http URLs. A page cannot show them, so [`replace_images`] must follow.
pub fn sanitize_for_download(html: &str) -> Result<String, TooComplex> {
    sanitize_with(&HTTP_SANITIZER, html)
}

fn sanitize_with(sanitizer: &Builder<'_>, html: &str) -> Result<String, TooComplex> {
    let mut current = html_limits::link_videos(html);
    for _ in 0..PASSES {
        check(&current)?;
        let clean = rewrite(&sanitizer.clean(&current).to_string());
        if clean == current {
            break;
        }
        current = clean;
    }
    Ok(current)
}

/// The text of an HTML fragment, with entities decoded and blocks on lines of their own.
pub fn to_text(html: &str) -> Result<String, TooComplex> {
    check(html)?;
    Ok(text_of_sanitized(&SANITIZER.clean(html).to_string()))
}

/// The start tags, without their brackets, of the images and embedded content that sanitising removes.
pub fn lost_media(html: &str) -> impl Iterator<Item = &str> {
    let tags = html.split('<').skip(1).filter(|tag| !tag.starts_with('/'));
    tags.filter_map(|tag| Some(tag.split_once('>')?.0)).filter(|tag| {
        let name = tag_name(tag).to_ascii_lowercase();
        let is_video = name == "iframe" && source_of(tag).and_then(video_link).is_some();
        (EMBEDDED.contains(&name.as_str()) && !is_video) || (name == "img" && !source_of(tag).is_some_and(is_image_url))
    })
}

fn is_image_url(url: &str) -> bool {
    ["https://", "//", "/pictures/"].iter().any(|start| url.starts_with(start))
}

/// The URL of an image in sanitised HTML.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ImageUrl {
    /// The source of an `img` element.
    Shown(String),
    /// The target of a link to an image file: one around an image, or one to a shop's uploads.
    Linked(String),
}

/// Replaces the URLs of the images in sanitised HTML for which `replace` returns another.
pub fn replace_images(clean: &str, mut replace: impl FnMut(ImageUrl) -> Option<String>) -> String {
    let (mut html, mut tokens) = (String::with_capacity(clean.len()), tokens(clean).peekable());
    while let Some(token) = tokens.next() {
        let wraps_image = matches!(tokens.peek(), Some(Token::Tag { name: "img", .. }));
        let (Token::Tag { source, .. } | Token::Text(source)) = token;
        let replaced = target(&token).and_then(|(before, url, after)| {
            let url = if before == " src=\"" {
                ImageUrl::Shown(url)
            } else {
                (is_image_file(&url) && (wraps_image || is_upload(&url))).then_some(ImageUrl::Linked(url))?
            };
            let new = replace(url)?.replace('&', "&amp;").replace('"', "&quot;").replace('\u{a0}', "&nbsp;");
            Some(format!("{}{before}{new}\"{after}", source.split_once(before)?.0))
        });
        html.push_str(replaced.as_deref().unwrap_or(source));
    }
    html
}

/// The targets of the links in sanitised HTML to uploads of WordPress or Shopify that are not images.
pub fn linked_documents(clean: &str) -> impl Iterator<Item = String> {
    let links = tokens(clean).filter(|token| matches!(token, Token::Tag { name: "a", .. }));
    links.filter_map(|link| Some(target(&link)?.1)).filter(|url| is_upload(url) && !is_image_file(url))
}

/// The start of the attribute with an image's or link's URL, the URL, and the rest of the tag.
fn target<'a>(token: &Token<'a>) -> Option<(&'static str, String, &'a str)> {
    let (before, source) = match *token {
        Token::Tag { name: "img", source } => (" src=\"", source),
        Token::Tag { name: "a", source } => (" href=\"", source),
        _ => return None,
    };
    let (url, after) = source.split_once(before)?.1.split_once('"')?;
    let scheme = if url.starts_with("//") { "https:" } else { "" };
    let url = url.replace("&quot;", "\"").replace("&nbsp;", "\u{a0}");
    Some((before, format!("{scheme}{}", unescape(&url)), after))
}

fn is_upload(url: &str) -> bool {
    UPLOAD_FOLDERS.iter().any(|folder| url.contains(folder))
}

fn is_image_file(url: &str) -> bool {
    let extension = url.split(['?', '#']).next().and_then(|path| path.rsplit('.').next()).unwrap_or_default();
    IMAGE_TYPES.iter().any(|known| known.eq_ignore_ascii_case(extension))
}

/// Makes the changes that ammonia has no settings for.
fn rewrite(clean: &str) -> String {
    let mut html = String::with_capacity(clean.len());
    for token in tokens(clean) {
        match token {
            Token::Tag { name: "img", source } if !source.contains(" src=\"") => {}
            Token::Tag { name: "h1", source } => html.push_str(&source.replace("h1", "h2")),
            Token::Tag { name, source } if SECTIONS.contains(&name) => html.push_str(&source.replace(name, "div")),
            Token::Tag { source, .. } => html.push_str(source),
            Token::Text(text) => {
                // A parser drops one line break after `<pre>`, and would drop another with every pass.
                let text = if html.ends_with("<pre>") { text.trim_start_matches('\n') } else { text };
                html.extend(text.chars().filter(|&c| !c.is_control() || c == '\n' || c == '\t'));
            }
        }
    }
    html.trim().to_owned()
}

/// Like [`to_text`], for the output of [`sanitize`].
pub fn text_of_sanitized(clean: &str) -> String {
    let mut text = String::with_capacity(clean.len());
    let mut is_preformatted = false;
    // White space is written only when more text follows.
    let (mut line_breaks, mut has_space) = (0, false);
    for token in tokens(clean) {
        match token {
            Token::Tag { name: "br", .. } => line_breaks += 1,
            Token::Tag { name: "td" | "th", .. } => has_space = true,
            Token::Tag { name, source } if is_block(name) => {
                line_breaks = line_breaks.max(1);
                if name == "pre" {
                    is_preformatted = source == "<pre>";
                }
            }
            Token::Tag { .. } => {}
            Token::Text(escaped) => {
                for c in unescape(escaped).chars() {
                    if c == '\n' && is_preformatted {
                        line_breaks += 1;
                    } else if c.is_whitespace() || c.is_control() {
                        has_space = true;
                    } else {
                        if !text.is_empty() && line_breaks > 0 {
                            text.push_str(if line_breaks == 1 { "\n" } else { "\n\n" });
                        } else if !text.is_empty() && has_space {
                            text.push(' ');
                        }
                        (line_breaks, has_space) = (0, false);
                        text.push(c);
                    }
                }
            }
        }
    }
    if domain::rules::is_blank(&text) { String::new() } else { text }
}

/// Whether a text has an HTML tag. `a < b` and `<info@example.com>` are not tags.
pub fn has_markup(text: &str) -> bool {
    let before_last_end = text.rfind('>').map_or("", |position| &text[..=position]);
    before_last_end.split('<').skip(1).any(|tag| {
        let name = tag_name(tag).to_ascii_lowercase();
        let lists: [&[&str]; 5] = [&BLOCKS, &INLINE, &REMOVED, &SECTIONS, &UNWRAPPED];
        tag.starts_with("!--") || lists.iter().any(|list| list.contains(&name.as_str()))
    })
}

/// Decodes the entities in a text that has no tags.
pub fn decode_entities(text: &str) -> Cow<'_, str> {
    if !text.contains('&') || !text.contains(';') {
        return text.into();
    }
    let decoded = unescape(&SANITIZER.clean(&text.replace('<', "&lt;")).to_string()).into_owned();
    decoded.replace(|c: char| c.is_control() && c != '\n' && c != '\t', "").into()
}

/// Turns the line breaks between inline content into `<br>`, as WordPress does when it shows a text.
pub fn mark_line_breaks(html: &str) -> String {
    let breaks_line = |tag: &str| {
        let name = tag_name(tag).to_ascii_lowercase();
        is_block(&name) || ["br", "td", "th"].contains(&name.as_str())
    };
    let mut marked = String::with_capacity(html.len());
    let (mut is_inline, mut is_in_tag, mut blank_lines) = (false, false, 0);
    for line in html.split('\n').map(str::trim) {
        if line.is_empty() {
            blank_lines += 1;
            continue;
        }
        if is_inline && !is_in_tag && !line.strip_prefix('<').is_some_and(breaks_line) {
            marked.push_str(if blank_lines == 0 { "<br>" } else { "<br><br>" });
        }
        marked.push('\n');
        marked.push_str(line);
        let last_tag = line.rsplit_once('<').map(|(_, tag)| tag);
        is_in_tag = !last_tag.unwrap_or(line).contains('>') && last_tag.map_or(is_in_tag, |tag| !tag.starts_with(' '));
        is_inline = !(line.ends_with('>') && last_tag.is_some_and(|tag| breaks_line(tag) || tag.ends_with("-->")));
        blank_lines = 0;
    }
    marked
}

fn is_block(name: &str) -> bool {
    BLOCKS.contains(&name) || SECTIONS.contains(&name)
}

/// The element's name, given the text after `<`.
fn tag_name(tag: &str) -> &str {
    tag.strip_prefix('/').unwrap_or(tag).split([' ', '\n', '\t', '/', '>']).next().unwrap_or_default()
}

/// Reverses the only escapes that ammonia writes in text.
fn unescape(text: &str) -> Cow<'_, str> {
    if !text.contains('&') {
        return text.into();
    }
    text.replace("&lt;", "<").replace("&gt;", ">").replace("&nbsp;", " ").replace("&amp;", "&").into()
}

#[derive(Clone, Copy)]
enum Token<'a> {
    Tag { name: &'a str, source: &'a str },
    Text(&'a str),
}

/// Splits ammonia's output, in which `<` in text is escaped and attributes are in double quotes.
fn tokens(mut clean: &str) -> impl Iterator<Item = Token<'_>> {
    std::iter::from_fn(move || {
        let is_tag = clean.starts_with('<');
        let mut is_quoted = false;
        let ends_tag = |c: char| {
            is_quoted ^= c == '"';
            c == '>' && !is_quoted
        };
        let end = if is_tag { clean.find(ends_tag).map(|position| position + 1) } else { clean.find('<') };
        let source;
        (source, clean) = clean.split_at(end.unwrap_or(clean.len()));
        match source {
            "" => None,
            _ if is_tag => Some(Token::Tag { name: tag_name(&source[1..]), source }),
            _ => Some(Token::Text(source)),
        }
    })
}
