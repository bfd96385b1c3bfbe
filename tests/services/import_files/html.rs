//! HTML and slugs.

use catalogue_values::html::{TooComplex, sanitize, to_text};
use catalogue_values::slug;
use proptest::prelude::*;

use crate::import_files::round_trip::seeded;

#[test]
fn sanitising_keeps_formatting_and_removes_the_rest() {
    for (html, clean) in [
        ("<h1 class=x>A</h1><p style='color:red' onclick=f()><span>B</span></p>", "<h2>A</h2><p>B</p>"),
        ("A<script>f()</script><style>p{}</style><iframe src=https://example.com>x</iframe><!-- c -->", "A"),
        ("<a href='javascript:f()'>A</a>", "<a rel=\"noopener noreferrer nofollow\">A</a>"),
        ("<a href=/sale target=_top>A</a>", "<a href=\"/sale\" rel=\"noopener noreferrer nofollow\">A</a>"),
        ("<img src=https://example.com/a.jpg alt=A>", "<img src=\"https://example.com/a.jpg\" alt=\"A\">"),
        ("<img src=http://example.com/a><img src='data:image/png,x'>", ""),
        ("<img src=//example.com/a>", "<img src=\"https://example.com/a\">"),
        ("<table><td colspan=2>A</table>", "<table><tbody><tr><td colspan=\"2\">A</td></tr></tbody></table>"),
    ] {
        assert_eq!(sanitize(html).unwrap(), clean);
    }
}

#[test]
fn only_the_frames_of_known_video_providers_become_links() {
    for (source, page) in [
        ("//www.youtube.com/embed/a-1?rel=0&amp;start=30", Some("www.youtube.com/watch?v=a-1&amp;t=30")),
        ("https://www.youtube-nocookie.com/embed/a_1", Some("www.youtube.com/watch?v=a_1")),
        ("http://player.vimeo.com/video/7?h=ab", Some("vimeo.com/7/ab")),
        ("https://www.youtube.com/embed/videoseries?list=a", None),
        ("https://youtube.com.example.com/embed/a", None),
        ("https://youtube.com/embed/a\"b", None),
    ] {
        let link =
            |page| format!("<a href=\"https://{page}\" title=\"Video\" rel=\"noopener noreferrer nofollow\">Video</a>");
        let clean = sanitize(&format!("<IFRAME width=5\nsrc='{source}'>x</IFRAME>")).unwrap();
        assert_eq!(clean, page.map(link).unwrap_or_default());
    }
}

/// Repeats a text, with a new number for its `#`.
fn numbered(text: &str, count: usize) -> String {
    (0..count).map(|number| text.replace('#', &number.to_string())).collect()
}

#[test]
fn html_that_multiplies_or_parses_slowly_is_refused() {
    use TooComplex::{Attributes, Cost, Depth};
    let paragraphs = "<p>x".repeat(2_500);
    for (html, limit) in [
        (format!("<p>{}{paragraphs}", numbered("<b a=#>", 900)), Depth),
        (format!("<p>{}{paragraphs}", numbered("<b a=#>", 30)), Cost),
        (format!("<p><a href='/{}'>{paragraphs}", "x".repeat(5_000)), Cost),
        ("<div>".repeat(501), Depth),
        ("<span/>".repeat(501), Depth),
        ("<div><!-- </div> -->".repeat(501), Depth),
        ("<span>".repeat(490) + &"</x>".repeat(5_000), Cost),
        (numbered("<html a#>", 5_000), Cost),
        (format!("<!-- <a b=' --></p c=\">\"{}", numbered(" a#", 1_000)), Attributes),
    ] {
        assert_eq!((sanitize(&html).err(), to_text(&html).err()), (Some(limit), Some(limit)), "{html:.60}");
    }
}

#[test]
fn sloppy_html_passes() {
    for html in [
        numbered("<p><font face='Arial, Helvetica' size=2><b>Feature #<o:p></o:p>", 300),
        numbered("<div><span style='color: red'>Line #<br>", 150),
        format!("<table>{}", numbered("<tr><td><b>#<td><i>cm</b>", 1_000)),
        format!("<ul><li><a href=https://example.com/sizes><b>{}", numbered("<li>Size #", 200)),
        format!("<svg><path d='{}'/></svg><img src='data:{}'>", "1 2 ".repeat(2_000), "a/".repeat(2_000)),
        "<div>".repeat(500),
    ] {
        assert_eq!(sanitize(&html).err(), None, "{html:.60}");
    }
}

#[test]
fn text_has_a_line_per_block() {
    let html = "<h1>Caf&eacute;&nbsp;&amp;lt;</h1>\n<p>a\n  <b>b</b>c<br>d</p><ul><li>e<li>f</ul>\
                <table><tr><td>g<td>h</table><script>i</script>";
    assert_eq!(to_text(html).unwrap(), "Café &lt;\na bc\nd\ne\nf\ng h");
}

#[test]
fn slugs_keep_letters_of_any_script() {
    for (name, expected) in
        [("Men's T-Shirt (XL)", "mens-t-shirt-xl"), ("Ka\u{308}se & Чай 茶", "käse-чай-茶"), ("!", "product")]
    {
        assert_eq!(slug::from_name(name), expected);
    }
}

const PIECES: &[&str] = &[
    "<p>",
    "</p>",
    "<h1>",
    "</h1>",
    "<h2>",
    "<b>",
    "</b>",
    "<a href=/x>",
    "</a>",
    "<table>",
    "<td>",
    "</table>",
    "<li>",
    "<pre>",
    "<button>",
    "<svg>",
    "<math>",
    "<section>",
    "<img>",
    "<textarea>",
    "<",
    ">",
    "\"",
    "&",
    "&#13;",
    "\n",
    " ",
    "x",
];

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn sanitising_twice_changes_nothing(pieces in prop::collection::vec(prop::sample::select(PIECES), 0..14)) {
        let clean = sanitize(&pieces.concat()).unwrap();
        prop_assert_eq!(sanitize(&clean).unwrap(), clean);
    }

    #[test]
    fn every_name_gives_a_valid_slug(name in "\\PC{0,300}") {
        prop_assert!(slug::is_valid(&slug::from_name(&name)));
    }
}
