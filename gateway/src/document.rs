//! Parsing and limits for GraphQL documents: tokens, nesting, aliases, depth and expanded size.
//!
//! The limits are checked before validation, which also protects against documents that make validation expensive. A
//! fragment counts at every spread but is measured only once, because fragments that each spread the next one twice
//! expand to more fields than a server could visit. Accepted documents are cached by their text.

mod arguments;
mod conflicts;
mod executed;
mod requested;
mod syntax;
mod uses;
mod worst_case;

use std::collections::HashMap;
use std::sync::Arc;

pub use arguments::{check_arguments, check_defaults};
use async_graphql::parser::parse_query;
use async_graphql::parser::types::{
    DocumentOperations, ExecutableDocument, FragmentDefinition, OperationDefinition, Selection, SelectionSet,
};
use async_graphql::{Name, Pos, Positioned, ServerError, Variables};
pub use executed::{executed, selected};
use gateway_core::errors::coded;
use moka::future::Cache;
pub use requested::item_costs;
pub use uses::check_variables;
pub use worst_case::is_small;

/// A document's fragments by name.
pub type Fragments = HashMap<Name, Positioned<FragmentDefinition>>;

/// Maximum nesting of brackets of any kind, because the parser is recursive.
const MAX_NESTING: usize = 64;
/// Maximum nesting of fields and fragments together. async-graphql has the same limit.
const MAX_LEVELS: usize = 32;
/// Maximum length of a name or number. Validation repeats an operation's or field's name for each variable or argument.
const MAX_WORD_BYTES: usize = 200;
/// Maximum number of fields after expanding fragments.
const MAX_FIELDS: usize = 5_000;
/// Maximum nesting of introspection lists. The schema's types refer to each other, so each level multiplies the result.
const MAX_INTROSPECTION_LISTS: usize = 2;
const INTROSPECTION_LISTS: [&str; 4] = ["fields", "inputFields", "interfaces", "possibleTypes"];
/// Longer documents are not cached.
const MAX_KEPT_BYTES: usize = 16 * 1024;
/// Approximate memory limit of the document cache.
const KEPT_BYTES: u64 = 32 * 1024 * 1024;
/// Worst-case memory of a parsed document per byte of its text.
const BYTES_PER_CHARACTER: usize = 110;

/// Limits on a GraphQL document.
#[derive(Debug, Clone)]
pub struct DocumentLimits {
    /// Maximum number of lexical tokens; 2,000 by default.
    pub max_tokens: usize,
    /// Maximum number of aliased fields; 30 by default.
    pub max_aliases: usize,
    /// Maximum depth of nested fields, excluding introspection; 15 by default.
    pub max_depth: usize,
}

impl Default for DocumentLimits {
    fn default() -> Self {
        Self { max_tokens: 2_000, max_aliases: 30, max_depth: 15 }
    }
}

/// Document parser that enforces the limits and caches parsed documents.
pub struct Documents {
    limits: DocumentLimits,
    kept: Cache<Box<str>, Arc<ExecutableDocument>>,
}

impl Documents {
    /// Creates a parser with an empty cache.
    pub fn new(limits: DocumentLimits) -> Self {
        let kept = Cache::<Box<str>, _>::builder()
            .max_capacity(KEPT_BYTES)
            .weigher(|text, _| (text.len() * BYTES_PER_CHARACTER).try_into().unwrap_or(u32::MAX))
            .build();
        Self { limits, kept }
    }

    /// Parses a document, or returns it from the cache.
    ///
    /// Errors: a syntax error or an exceeded limit; the error's `extensions.code` says which.
    pub async fn parse(&self, text: &str) -> Result<Arc<ExecutableDocument>, ServerError> {
        if let Some(document) = self.kept.get(text).await {
            return Ok(document);
        }
        let document = Arc::new(self.parse_anew(text)?);
        if text.len() <= MAX_KEPT_BYTES {
            self.kept.insert(text.into(), document.clone()).await;
        }
        Ok(document)
    }

    fn parse_anew(&self, text: &str) -> Result<ExecutableDocument, ServerError> {
        check_tokens(text, self.limits.max_tokens)?;
        let document = parse_query(syntax::normalised(text))
            .map_err(|error| coded(ServerError::from(error), "GRAPHQL_PARSE_FAILED"))?;
        Expansion::new(&document).check(&document, &self.limits)?;
        Ok(document)
    }
}

/// Selects the operation to execute; `None` if `name` does not identify one in the document.
pub fn operation<'a>(document: &'a ExecutableDocument, name: Option<&str>) -> Option<&'a OperationDefinition> {
    match (&document.operations, name) {
        (DocumentOperations::Single(operation), _) => Some(&operation.node),
        (DocumentOperations::Multiple(operations), Some(name)) => operations.get(name).map(|operation| &operation.node),
        (DocumentOperations::Multiple(operations), None) => {
            operations.values().next().filter(|_| operations.len() == 1).map(|operation| &operation.node)
        }
    }
}

/// Whether an operation selects only these root fields. False if its root has a fragment.
pub fn asks_only_for(operation: &OperationDefinition, fields: &[&str]) -> bool {
    operation.selection_set.node.items.iter().all(|item| match &item.node {
        Selection::Field(field) => fields.contains(&field.node.name.node.as_str()),
        Selection::FragmentSpread(_) | Selection::InlineFragment(_) => false,
    })
}

/// Adds the default values of variables that the request omits. async-graphql applies defaults in field arguments, but
/// not in `@include` and `@skip`.
pub fn with_defaults(mut variables: Variables, operation: &OperationDefinition) -> Variables {
    for definition in &operation.variable_definitions {
        if let Some(default) = &definition.node.default_value {
            variables.entry(definition.node.name.node.clone()).or_insert_with(|| default.node.clone());
        }
    }
    variables
}

fn document_error(code: &str, message: String, pos: Option<Pos>) -> ServerError {
    coded(ServerError::new(message, pos), code)
}

/// Checks the token and nesting limits without parsing.
fn check_tokens(text: &str, max_tokens: usize) -> Result<(), ServerError> {
    let mut nesting = 0_usize;
    for (index, token) in syntax::tokens(text).enumerate() {
        let first = text.as_bytes()[token.start];
        match first {
            b'{' | b'(' | b'[' => nesting += 1,
            b'}' | b')' | b']' => nesting = nesting.saturating_sub(1),
            _ => {}
        }
        if index >= max_tokens {
            let message = format!(
                "the document has more than {max_tokens} tokens (GRAPHQL_MAX_TOKENS). Pass long inputs as variables, \
                 or split the operation"
            );
            return Err(document_error("TOKEN_LIMIT_EXCEEDED", message, None));
        }
        if syntax::is_word(first) && token.len() > MAX_WORD_BYTES {
            let message = format!("a name is longer than {MAX_WORD_BYTES} bytes. Use a shorter one");
            return Err(document_error("TOKEN_LIMIT_EXCEEDED", message, None));
        }
        if nesting > MAX_NESTING {
            let message = format!("brackets are nested deeper than {MAX_NESTING}. Nest fewer fields and values");
            return Err(document_error("DEPTH_LIMIT_EXCEEDED", message, None));
        }
    }
    Ok(())
}

/// The size of a selection after expanding fragments.
#[derive(Clone, Copy, Default)]
struct Size {
    depth: usize,
    /// The nesting of selections, including those of fragments.
    levels: usize,
    aliases: usize,
    fields: usize,
    introspection_lists: usize,
}

impl Size {
    fn in_fragment(self) -> Size {
        Size { levels: self.levels + 1, ..self }
    }

    fn beside(self, other: Size) -> Size {
        Size {
            depth: self.depth.max(other.depth),
            levels: self.levels.max(other.levels),
            aliases: self.aliases.saturating_add(other.aliases),
            fields: self.fields.saturating_add(other.fields),
            introspection_lists: self.introspection_lists.max(other.introspection_lists),
        }
    }
}

struct Expansion<'a> {
    fragments: &'a Fragments,
    /// `None` while a fragment is being measured: finding `None` means that the fragments form a cycle.
    measured: HashMap<&'a str, Option<Size>>,
}

impl<'a> Expansion<'a> {
    fn new(document: &'a ExecutableDocument) -> Self {
        Self { fragments: &document.fragments, measured: HashMap::new() }
    }

    fn check(mut self, document: &'a ExecutableDocument, limits: &DocumentLimits) -> Result<(), ServerError> {
        let mut whole = Size::default();
        for (_, operation) in document.operations.iter() {
            let size = self.measure(&operation.node.selection_set.node)?;
            if size.depth > limits.max_depth {
                let message = format!(
                    "the operation is {} levels deep; the limit is {} (GRAPHQL_MAX_DEPTH). Ask for the deeper fields \
                     in a second operation",
                    size.depth, limits.max_depth
                );
                return Err(document_error("DEPTH_LIMIT_EXCEEDED", message, Some(operation.pos)));
            }
            whole = whole.beside(size);
        }
        // Validation also rejects unused fragments, but only after visiting them.
        let mut fragments = document.fragments.iter();
        if let Some((name, fragment)) = fragments.find(|(name, _)| !self.measured.contains_key(name.as_str())) {
            let message = format!("the fragment {name} is never used");
            return Err(document_error("GRAPHQL_VALIDATION_FAILED", message, Some(fragment.pos)));
        }
        if whole.introspection_lists > MAX_INTROSPECTION_LISTS {
            let message = format!(
                "introspection lists (such as fields) are nested {} levels deep; the limit is \
                 {MAX_INTROSPECTION_LISTS}. Ask for each type by its name",
                whole.introspection_lists
            );
            return Err(document_error("DEPTH_LIMIT_EXCEEDED", message, None));
        }
        if whole.aliases > limits.max_aliases {
            let message = format!(
                "the document has {} aliases; the limit is {} (GRAPHQL_MAX_ALIASES). Split it into several requests",
                whole.aliases, limits.max_aliases
            );
            return Err(document_error("ALIAS_LIMIT_EXCEEDED", message, None));
        }
        if whole.fields > MAX_FIELDS {
            let message = format!(
                "the document expands to {} fields; the limit is {MAX_FIELDS}. Spread fewer or smaller fragments",
                whole.fields
            );
            return Err(document_error("COMPLEXITY_LIMIT_EXCEEDED", message, None));
        }
        if whole.levels > MAX_LEVELS {
            let message = format!(
                "fields and fragments are nested {} levels deep; the limit is {MAX_LEVELS}. Nest fewer fragments",
                whole.levels
            );
            return Err(document_error("DEPTH_LIMIT_EXCEEDED", message, None));
        }
        let mut operations = document.operations.iter();
        operations
            .try_for_each(|(_, operation)| conflicts::check(&[&operation.node.selection_set.node], &document.fragments))
    }

    fn measure(&mut self, selection: &'a SelectionSet) -> Result<Size, ServerError> {
        let mut sum = Size::default();
        for item in &selection.items {
            let size = match &item.node {
                Selection::Field(field) => {
                    let children = self.measure(&field.node.selection_set.node)?;
                    let name = field.node.name.node.as_str();
                    let is_list = INTROSPECTION_LISTS.contains(&name);
                    Size {
                        depth: if name.starts_with("__") { 0 } else { children.depth + 1 },
                        levels: children.levels + usize::from(!field.node.selection_set.node.items.is_empty()),
                        aliases: children.aliases.saturating_add(field.node.alias.is_some().into()),
                        fields: children.fields.saturating_add(1),
                        introspection_lists: children.introspection_lists + usize::from(is_list),
                    }
                }
                Selection::InlineFragment(fragment) => self.measure(&fragment.node.selection_set.node)?.in_fragment(),
                Selection::FragmentSpread(spread) => {
                    self.fragment(&spread.node.fragment_name.node, spread.pos)?.in_fragment()
                }
            };
            sum = sum.beside(size);
        }
        Ok(sum)
    }

    /// Returns a fragment's size. An unknown fragment counts as a field: validation reports it with a better message.
    fn fragment(&mut self, name: &'a Name, pos: Pos) -> Result<Size, ServerError> {
        match self.measured.get(name.as_str()) {
            Some(Some(size)) => return Ok(*size),
            Some(None) => {
                let message = format!("the fragment {name} spreads itself");
                return Err(document_error("GRAPHQL_VALIDATION_FAILED", message, Some(pos)));
            }
            None => {}
        }
        let Some(fragment) = self.fragments.get(name) else { return Ok(Size { fields: 1, ..Size::default() }) };
        self.measured.insert(name.as_str(), None);
        let size = self.measure(&fragment.node.selection_set.node)?;
        self.measured.insert(name.as_str(), Some(size));
        Ok(size)
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;

    fn refused(text: &str) -> Option<String> {
        let error = Documents::new(DocumentLimits::default()).parse_anew(text).err()?;
        match error.extensions.unwrap().get("code").unwrap() {
            async_graphql::Value::String(code) => Some(code.clone()),
            _ => None,
        }
    }

    fn nested(depth: usize) -> String {
        format!("{}a{}", "{a".repeat(depth - 1) + "{", "}".repeat(depth))
    }

    #[test]
    fn limits_are_exact() {
        assert_eq!(refused(&nested(15)), None);
        assert_eq!(refused(&nested(16)).as_deref(), Some("DEPTH_LIMIT_EXCEEDED"));
        let aliases = |count: usize| format!("{{{}}}", (0..count).map(|n| format!("a{n}: a ")).collect::<String>());
        assert_eq!(refused(&aliases(30)), None);
        assert_eq!(refused(&aliases(31)).as_deref(), Some("ALIAS_LIMIT_EXCEEDED"));
        assert_eq!(refused(&format!("{{{}}}", "a ".repeat(1_998))), None);
        assert_eq!(refused(&format!("{{{}}}", "a ".repeat(1_999))).as_deref(), Some("TOKEN_LIMIT_EXCEEDED"));
        assert_eq!(refused("{"), Some("GRAPHQL_PARSE_FAILED".to_owned()));
        let name = |length| format!("query {} {{a}}", "a".repeat(length));
        assert_eq!(refused(&name(200)), None);
        assert_eq!(refused(&name(201)).as_deref(), Some("TOKEN_LIMIT_EXCEEDED"));
    }

    /// Splits source code at its quotes.
    fn quoted(code: &str) -> Vec<&str> {
        code.splitn(5, ['`', '\'']).collect()
    }

    /// Returns the document of the console's `mutation(name, fields)`.
    fn mutation(arguments: &str) -> String {
        let parts = quoted(arguments);
        let fields = if parts[2].starts_with(')') { "" } else { parts[3] };
        format!("mutation($input: Input!) {{ {}(input: $input) {{ {fields} userErrors {{ code }} }} }}", parts[1])
    }

    /// Collects the GraphQL documents from the web app's `documents.ts` files.
    fn texts_of_the_web_app(folder: &Path) -> Vec<String> {
        let paths = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
        let texts = paths.flat_map(|path| match path.is_dir() {
            true => texts_of_the_web_app(&path),
            false if path.ends_with("documents.ts") => {
                let file = std::fs::read_to_string(path).unwrap();
                let written = file.split("graphql(").skip(1).map(|call| quoted(call)[1].to_owned());
                written.chain(file.split(" mutation(").skip(1).map(mutation)).collect()
            }
            false => Vec::new(),
        });
        texts.collect()
    }

    #[test]
    fn all_documents_of_the_web_app_are_taken() {
        let texts = texts_of_the_web_app(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../web/shop/src"));
        let name = |text: &str| text.trim_start().strip_prefix("fragment ")?.split(' ').next().map(str::to_owned);
        let fragments: HashMap<_, _> = texts.iter().filter_map(|text| Some((name(text)?, text))).collect();
        let operations: Vec<_> = texts.iter().filter(|text| name(text).is_none()).collect();
        assert!(operations.len() > 40, "{}", operations.len());
        for operation in operations {
            let mut document = operation.clone();
            let is_missing = |document: &str, name: &str| {
                document.split_whitespace().any(|word| word.strip_prefix("...") == Some(name))
                    && !document.contains(&format!("fragment {name} on"))
            };
            while let Some((_, text)) = fragments.iter().find(|(name, _)| is_missing(&document, name)) {
                document.push_str(text);
            }
            assert_eq!(refused(&document), None, "{document}");
        }
    }

    #[test]
    fn aliases_and_depth_hide_in_no_fragment() {
        let spread = "{...f ...f} fragment f on Query {".to_owned() + &"b: a ".repeat(16) + "}";
        assert_eq!(refused(&spread).as_deref(), Some("ALIAS_LIMIT_EXCEEDED"));
        let deep = format!("{{a{{...f}}}} fragment f on Query {}", nested(15));
        assert_eq!(refused(&deep).as_deref(), Some("DEPTH_LIMIT_EXCEEDED"));
    }

    #[test]
    fn fragments_that_double_are_refused_quickly() {
        let mut bomb = "{...f0}".to_owned();
        for n in 0..100 {
            bomb += &format!(" fragment f{n} on Query {{...f{} ...f{}}}", n + 1, n + 1);
        }
        assert_eq!(refused(&bomb).as_deref(), Some("COMPLEXITY_LIMIT_EXCEEDED"), "the last one is unknown");
        bomb += " fragment f100 on Query {a}";
        assert_eq!(refused(&bomb).as_deref(), Some("COMPLEXITY_LIMIT_EXCEEDED"));
        let cycle = "{...a} fragment a on Query {...b} fragment b on Query {...a}";
        assert_eq!(refused(cycle).as_deref(), Some("GRAPHQL_VALIDATION_FAILED"));
    }

    #[test]
    fn introspection_may_not_multiply() {
        assert_eq!(refused("{__schema{types{fields{type{fields{name}}}}}}"), None);
        let deep = "{__schema{types{fields{type{fields{type{fields{name}}}}}}}}";
        assert_eq!(refused(deep).as_deref(), Some("DEPTH_LIMIT_EXCEEDED"));
    }

    #[test]
    fn nesting_of_values_is_limited_before_parsing() {
        let lists = format!("{{a(b: {}{})}}", "[".repeat(500), "]".repeat(500));
        assert_eq!(refused(&lists).as_deref(), Some("DEPTH_LIMIT_EXCEEDED"));
    }

    #[test]
    fn tokens_in_strings_and_comments_count_as_one_or_none() {
        let count = |text: &str, max| check_tokens(text, max).is_ok();
        assert!(count("{a(b: \"} { \\\" } {\")} # { { {", 8));
        assert!(!count("{a(b: \"} { \\\" } {\")} # { { {", 7));
        assert!(count("\"\"\" a \\\"\"\" b \"\" c \"\"\" x", 2));
        assert!(count("...on", 2));
        assert!(count("\"never closed", 1));
    }
}
