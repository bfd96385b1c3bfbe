//! Converts sanitised HTML to the Markdown of pages. It replaces `htmd`, which knows neither that a page keeps its
//! line breaks nor that HTML can stand for the tables and emphasis that Markdown lacks.

use roxmltree::{Document, Node};
use service::Error;

const BLOCKS: &str = "p div figure figcaption blockquote pre hr h2 h3 h4 h5 h6 ul ol li dl dt dd table caption tr";

/// Converts the output of [`catalogue_values::html::sanitize`].
pub fn of(sanitised: &str) -> Result<String, Error> {
    let xml = super::html::as_xml(sanitised);
    let document = Document::parse(&xml).map_err(|error| Error::invalid("content", "invalid", error.to_string()))?;
    Ok(children(document.root_element(), write_block).trim().to_owned())
}

fn is_block(node: Node<'_, '_>) -> bool {
    BLOCKS.split(' ').any(|name| node.has_tag_name(name))
}

fn children(node: Node<'_, '_>, write: fn(Node<'_, '_>, &mut String)) -> String {
    let mut out = String::new();
    node.children().for_each(|child| write(child, &mut out));
    out
}

fn one_line(text: &str) -> String {
    Vec::from_iter(text.lines().map(str::trim).filter(|line| !line.is_empty())).join("<br>")
}

fn write_block(node: Node<'_, '_>, out: &mut String) {
    let name = node.tag_name().name();
    let block = match name {
        "h2" | "h3" | "h4" | "h5" | "h6" => {
            let (level, text) = (name[1..].parse().unwrap_or(2), one_line(&children(node, write_inline)));
            if text.is_empty() { text } else { format!("{} {text}", "#".repeat(level)) }
        }
        "hr" => "---".to_owned(),
        "blockquote" => format!("> {}", children(node, write_block).trim().replace('\n', "\n> ")),
        "ul" | "ol" => list(node),
        "table" => table(node).unwrap_or_else(|| source(node).replace('\n', " ")),
        "dl" => source(node).replace('\n', " "),
        "pre" => source(node).to_owned(),
        // Editors wrap whole documents in `b`.
        _ if name != "a" && node.descendants().any(is_block) => children(node, write_block),
        _ => return write_inline(node, out),
    };
    let is_nested_list = matches!(name, "ul" | "ol") && node.parent().is_some_and(|parent| parent.has_tag_name("li"));
    out.truncate(out.trim_end().len());
    out.extend([if is_nested_list { "\n" } else { "\n\n" }, block.trim(), "\n\n"]);
}

fn source<'a>(node: Node<'_, 'a>) -> &'a str {
    &node.document().input_text()[node.range()]
}

fn list(node: Node<'_, '_>) -> String {
    let mut numbers = node.attribute("start").and_then(|start| start.parse::<u16>().ok()).map_or(1, u32::from)..;
    let (mut out, mut indent) = (String::new(), "\n".to_owned());
    for child in node.children() {
        let mut text = String::new();
        write_block(child, &mut text);
        if child.has_tag_name("li") {
            let number = numbers.next().filter(|_| node.has_tag_name("ol"));
            let marker = number.map_or_else(|| "- ".to_owned(), |number| format!("{number}. "));
            indent = format!("\n{}", " ".repeat(marker.len()));
            out += &format!("\n{marker}{}", text.trim().replace('\n', &indent));
        } else if !text.trim().is_empty() {
            out += &format!("\n{}", text.trim()).replace('\n', &indent);
        }
    }
    out
}

/// `None` unless the table is a plain grid with one row of headings.
fn table(node: Node<'_, '_>) -> Option<String> {
    let is_complex = |inner: Node<'_, '_>| {
        ["colspan", "rowspan"].iter().any(|span| inner.has_attribute(*span))
            || ["table", "caption", "ul", "ol"].iter().any(|name| inner.has_tag_name(*name))
    };
    let rows = node.descendants().filter(|row| row.has_tag_name("tr"));
    let rows: Vec<Vec<_>> = rows.map(|row| row.children().filter(Node::is_element).collect()).collect();
    let width = rows.first()?.len();
    let is_regular = |(index, row): (usize, &Vec<Node<'_, '_>>)| {
        row.len() == width && row.iter().all(|cell| cell.has_tag_name("th") == (index == 0))
    };
    (!node.descendants().skip(1).any(is_complex) && rows.iter().enumerate().all(is_regular)).then(|| {
        let cell = |cell: &Node<'_, '_>| format!("| {} ", one_line(&children(*cell, write_inline)));
        let mut lines = Vec::from_iter(rows.iter().map(|row| String::from_iter(row.iter().map(cell))));
        lines.insert(1, "| --- ".repeat(width));
        lines.join("|\n") + "|"
    })
}

fn write_inline(node: Node<'_, '_>, out: &mut String) {
    let (name, inner) = (node.tag_name().name(), children(node, write_inline));
    let (text, url) = (one_line(&inner), node.attribute("href").or(node.attribute("src")).unwrap_or_default());
    let url = [' ', '(', ')', '<', '>', '|', '\\']
        .iter()
        .fold(url.to_owned(), |url, &c| url.replace(c, &format!("%{:X}", c as u8)));
    // Asterisks count only beside letters and digits.
    let is_plain =
        text.starts_with(char::is_alphanumeric) && text.ends_with(char::is_alphanumeric) && !out.ends_with('*');
    let marked = match name {
        "" => return write_text(node.text().unwrap_or_default(), out),
        "br" => return out.push('\n'),
        _ if is_block(node) => return out.extend(["\n", &inner, "\n"]),
        "img" => {
            let mut alt = String::new();
            write_text(node.attribute("alt").unwrap_or_default(), &mut alt);
            format!("![{alt}]({url})")
        }
        _ if text.is_empty() => return out.push_str(if inner.contains('\n') { "\n" } else { &inner }),
        "a" if node.attribute("title") == Some("Video") => format!("[{text}]({url} \"Video\")"),
        "a" if !url.is_empty() => format!("[{text}]({url})"),
        "b" | "strong" if is_plain => format!("**{text}**"),
        "i" | "em" if is_plain => format!("*{text}*"),
        "b" | "strong" | "i" | "em" | "u" | "s" | "del" | "sub" | "sup" | "code" => format!("<{name}>{text}</{name}>"),
        _ => text,
    };
    out.push_str(&inner[..inner.len() - inner.trim_start().len()]);
    if out.ends_with('!') && marked.starts_with('[') {
        out.insert(out.len() - 1, '\\');
    }
    out.extend([&marked, &inner[inner.trim_end().len()..]]);
}

fn write_text(text: &str, out: &mut String) {
    let starts_line = |before: &str| before.trim_end_matches(' ').chars().next_back().is_none_or(|c| c == '\n');
    for (index, c) in text.char_indices() {
        let is_markup = match c {
            '\\' | '*' | '_' | '[' | ']' | '<' | '`' | '|' => true,
            '&' => text[index + 1..].starts_with(|next: char| next.is_ascii_alphabetic() || next == '#'),
            '#' => out.ends_with(' ') || starts_line(out),
            '>' | '-' | '+' | '=' | '~' => starts_line(out),
            '.' | ')' => {
                out.ends_with(|c: char| c.is_ascii_digit())
                    && starts_line(out.trim_end_matches(|c: char| c.is_ascii_digit()))
            }
            _ => false,
        };
        if !c.is_ascii_whitespace() {
            out.extend(is_markup.then_some('\\').into_iter().chain([c]));
        } else if !out.ends_with([' ', '\n']) {
            out.push(' ');
        }
    }
}
