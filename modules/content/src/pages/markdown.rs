//! Markdown rendering: turns a page's source into sanitised HTML and plain text.

use std::collections::HashSet;

use ammonia::Builder;
use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd, html};
use service::Error;
use shop_settings::rules;

/// Maximum nesting of quotes, lists and emphasis. Sanitising takes quadratic time in it.
const MAX_DEPTH: usize = 50;

/// Maximum size of rendered HTML. The queries that read stored HTML have the same limit.
const MAX_HTML_BYTES: usize = 1_000_000;

/// The HTML elements that a page may contain.
const ELEMENTS: &str = "a b blockquote br code dd del dl dt em h2 h3 h4 h5 h6 hr i img li ol p pre s strong sub sup table tbody td th thead tr u ul";

/// A page's content, ready to be shown.
#[derive(Debug)]
pub struct Rendered {
    /// Sanitised HTML.
    pub html: String,
    /// Plain text.
    pub text: String,
}

/// Renders CommonMark with tables. Line breaks are kept, so that an address stays on its lines. Images that the
/// storefront cannot load are removed.
///
/// Errors: 422 if the source is too complex or contains NUL.
pub fn render(source: &str) -> Result<Rendered, Error> {
    let mut html = safe_html(source)?;
    if !image_urls(&html).all(is_loadable) {
        let mut pieces = html.split("<img");
        let mut marked = pieces.next().unwrap_or_default().to_owned();
        // The sanitiser removes `wbr`, which has no end tag either.
        pieces
            .zip(image_urls(&html))
            .for_each(|(rest, url)| marked.extend([if is_loadable(url) { "<img" } else { "<wbr" }, rest]));
        html = sanitiser().clean(&marked).to_string();
    }
    Ok(Rendered { text: plain_text(&html), html })
}

/// Like [`render`], but returns 422 for an image that the storefront cannot load.
pub fn render_with_images(source: &str) -> Result<String, Error> {
    let html = safe_html(source)?;
    if !image_urls(&html).all(is_loadable) {
        return Err(Error::invalid("markdown", "invalid", "each image must be uploaded, or start with https://"));
    }
    Ok(html)
}

/// Returns the sources of the images in sanitised HTML.
pub fn image_urls(html: &str) -> impl Iterator<Item = &str> {
    html.split("<img").skip(1).map(|tag| {
        let value = tag.split_once(" src=\"").and_then(|(_, rest)| rest.split_once('"'));
        value.unwrap_or_default().0
    })
}

fn is_loadable(url: &str) -> bool {
    !url.is_empty() && rules::image_url(url, &()).is_ok()
}

fn sanitiser() -> Builder<'static> {
    let mut builder = Builder::default();
    builder.tags(ELEMENTS.split(' ').collect()).url_schemes(HashSet::from(["http", "https", "mailto", "tel"]));
    builder.add_clean_content_tags(["iframe"]).set_tag_attribute_value("img", "loading", "lazy");
    builder
}

fn safe_html(source: &str) -> Result<String, Error> {
    if source.contains('\0') {
        return Err(Error::invalid("markdown", "invalid", "must not contain NUL characters"));
    }
    if table_cells(source) > source.len() {
        return Err(Error::invalid("markdown", "too_long", "has table rows with too many missing cells"));
    }
    let events: Vec<Event<'_>> = Parser::new_ext(source, Options::ENABLE_TABLES).map(adapt).collect();
    check_depth(&events)?;
    let mut unsafe_html = String::new();
    html::push_html(&mut unsafe_html, events.into_iter());
    let unsafe_html = html_limits::link_videos(&unsafe_html);
    let max_bytes = MAX_HTML_BYTES.min(20 * source.len() + 1_000);
    check_html(&unsafe_html, max_bytes)?;
    let html = sanitiser().clean(&unsafe_html).to_string();
    // Without the removed elements, the rest can parse differently.
    check_html(&html, max_bytes)?;
    Ok(html)
}

fn check_html(html: &str, max_bytes: usize) -> Result<(), Error> {
    if html.len() > max_bytes {
        return Err(Error::invalid(
            "markdown",
            "too_long",
            "must grow to at most 20 times its size, and 1 MB, as HTML",
        ));
    }
    html_limits::check(html).map_err(|limit| Error::invalid("markdown", "too_deep", limit.to_string()))
}

/// An upper bound for the cells of all tables. The parser fills up short rows before it returns its first event.
fn table_cells(source: &str) -> usize {
    let (mut columns, mut cells) = (0, 0);
    for line in source.lines().flat_map(|line| line.split('\r')) {
        if line.trim_matches([' ', '\t']).is_empty() {
            columns = 0;
        } else if line.chars().all(|c| c.is_whitespace() || "|-:>".contains(c)) {
            columns = line.split('|').filter(|cell| cell.contains('-')).count().max(columns);
        }
        cells += columns;
    }
    cells
}

/// Keeps line breaks, and leaves `h1` to the page's title.
fn adapt(event: Event<'_>) -> Event<'_> {
    match event {
        Event::SoftBreak => Event::HardBreak,
        Event::Start(Tag::Heading { level: HeadingLevel::H1, id, classes, attrs }) => {
            Event::Start(Tag::Heading { level: HeadingLevel::H2, id, classes, attrs })
        }
        Event::End(TagEnd::Heading(HeadingLevel::H1)) => Event::End(TagEnd::Heading(HeadingLevel::H2)),
        other => other,
    }
}

fn check_depth(events: &[Event<'_>]) -> Result<(), Error> {
    let mut depth = 0_usize;
    for event in events {
        match event {
            Event::Start(_) => depth += 1,
            Event::End(_) => depth = depth.saturating_sub(1),
            _ => {}
        }
        if depth > MAX_DEPTH {
            return Err(Error::invalid(
                "markdown",
                "too_deep",
                format!("must be nested at most {MAX_DEPTH} levels deep"),
            ));
        }
    }
    Ok(())
}

/// Removes all tags, and reverses the four escapes that ammonia writes in text.
fn plain_text(html: &str) -> String {
    let spaced = html.replace("</td>", "</td> ").replace("</th>", "</th> ");
    let escaped = Builder::empty().clean(&spaced).to_string();
    escaped.trim().replace("&lt;", "<").replace("&gt;", ">").replace("&nbsp;", "\u{a0}").replace("&amp;", "&")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headings_start_at_the_second_level_and_lines_are_kept() {
        let page = render("# Seller\n\nTea & Co\n1 < 2").unwrap();
        assert_eq!(page.html, "<h2>Seller</h2>\n<p>Tea &amp; Co<br>\n1 &lt; 2</p>\n");
        assert_eq!(page.text, "Seller\nTea & Co\n1 < 2");
    }

    #[test]
    fn rendered_markdown_runs_no_scripts() {
        let source = "<script>alert(1)</script>\n\n[a](javascript:alert(1)) ![b](http://example.com/b.png) \
                      <b onclick=\"alert(1)\" style=\"color: red\">c</b> [d](/pages/terms)";
        let html = render(source).unwrap().html;
        for forbidden in ["script", "alert", "<img", "style"] {
            assert!(!html.contains(forbidden), "{html}");
        }
        assert!(html.contains("<b>c</b>") && html.contains("href=\"/pages/terms\""), "{html}");
    }

    #[test]
    fn a_page_keeps_images_and_links_to_videos() {
        let html = render("![a](a.png) ![b](/pictures/b.png)\n\n<iframe src='//player.vimeo.com/video/7'></iframe>")
            .unwrap()
            .html;
        assert_eq!(image_urls(&html).collect::<Vec<_>>(), ["/pictures/b.png"]);
        assert!(html.contains("<a href=\"https://vimeo.com/7\" title=\"Video\"") && !html.contains("iframe"), "{html}");
    }

    #[test]
    fn text_that_multiplies_is_rejected() {
        let unclosed: String = (0..900).map(|number| ["<b a=", &number.to_string(), ">"].concat()).collect();
        for (source, cause) in [
            (unclosed + &"\n\nx".repeat(2_500), "500 deep"),
            (format!("<p><a href='/{}'>{}", "x".repeat(5_000), "<p>x".repeat(2_500)), "unclosed"),
            (format!("{}\n{}\n{}", "|a".repeat(500), "|-".repeat(500), "x\n".repeat(500)), "missing cells"),
            (format!("[a]: /{}\n\n{}", "x".repeat(500), "[a] ".repeat(100)), "20 times"),
        ] {
            for error in [render(&source).unwrap_err(), render_with_images(&source).unwrap_err()] {
                assert!(error.fields[0].message.contains(cause), "{error:?}");
            }
        }
        assert!(render(&format!("<b>Sizes\n\n|a|b|c|\n|-|-|-|\n{}", "|1|2|\n".repeat(500))).is_ok());
    }

    #[test]
    fn deep_nesting_is_rejected() {
        assert_eq!(render(&format!("{} text", ">".repeat(1000))).unwrap_err().code, "validation_failed");
    }
}
