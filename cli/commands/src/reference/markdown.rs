//! Markdown for the generated pages.

/// Escapes text for a cell of a Markdown table. Code spans keep their angle brackets.
pub fn cell(text: &str) -> String {
    let escape = |(index, part): (usize, &str)| if index % 2 == 0 { part.replace('<', "\\<") } else { part.to_owned() };
    text.split('`').enumerate().map(escape).collect::<Vec<_>>().join("`").replace('|', "\\|").replace('\n', " ")
}
