//! Validation of the storefront's custom CSS.
//!
//! The content security policy blocks style sheets and fonts of other origins, but not their images. A string can become
//! an image's URL through `var()`, which a CSS parser does not resolve, so every string is checked.

use domain::rules::require;

/// Rejects CSS that could load anything from another origin.
pub(crate) fn same_origin(css: &str, (): &()) -> garde::Result {
    let is_harmless = |escaped: &str| {
        let digits: String = escaped.chars().take(6).take_while(char::is_ascii_hexdigit).collect();
        escaped.starts_with(|c: char| c.is_ascii_punctuation())
            || u32::from_str_radix(&digits, 16).is_ok_and(|code| code > 0x7f)
    };
    require(
        css.split('\\').skip(1).all(is_harmless),
        "may use a backslash only before punctuation or a code above 7f",
    )?;
    // Browsers drop the tabs in a URL.
    let plain = css.to_ascii_lowercase().replace(['\\', '\t'], "");
    let names_a_host = plain.match_indices(['"', '\'', '(']).any(|(at, _)| {
        let is_attribute_value = plain[..at].ends_with('=');
        !is_attribute_value
            && ["//", "http:", "https:"].iter().any(|start| plain[at + 1..].trim_start().starts_with(start))
    });
    require(
        !names_a_host && !plain.contains("@import"),
        "must not use @import or URLs with a host; use a path such as /pictures/…",
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn css_cannot_name_another_origin() {
        for css in [
            "@IMPORT 'a.css';",
            "a { background: url( HTTPS://a.test/a) }",
            "a { background: url('/\t/a.test') }",
            r"a { background: url(\2f/a.test) }",
            r"a { background: url(\/\/a.test) }",
            r"a { background: url('/\\a.test') }",
            "a { --a: 'https:a.test'; background: image-set(var(--a) 1x) }",
        ] {
            assert!(same_origin(css, &()).is_err(), "{css}");
        }
        let css = r"/* https://a.test */ .md\:flex > a[href^='https://'] { content: '\2192'; background: url(/pictures/a.png) }";
        assert!(same_origin(css, &()).is_ok());
    }
}
