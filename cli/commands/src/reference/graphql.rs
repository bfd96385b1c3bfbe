//! The GraphQL reference, from the schema: the operations by subject, then the types by name.

use std::collections::BTreeMap;

use async_graphql::Positioned;
use async_graphql::parser::parse_schema;
use async_graphql::parser::types::{
    FieldDefinition, InputValueDefinition, Type, TypeDefinition, TypeKind, TypeSystemDefinition,
};

use super::markdown::cell;

const INTRODUCTION: &str = "# GraphQL API

<!-- Generated from the GraphQL schema by ./prost generate. Do not edit. -->

Send operations to `POST /graphql`; the [tutorial](../developers/tutorial.md) has examples. A shop serves this schema at
`/schema.graphql`, and [the shoppers' part](../developers/storefront.md) at `/storefront.graphql`.
A type that ends in `!` is never null. [Error codes](errors.md) lists the errors.

Choose an operation from the table, or see the [types](#types). A mutation's input and payload follow it.

";

const ROOTS: [&str; 3] = ["Query", "Mutation", "Subscription"];

/// An operation belongs to the first subject that has a part of its name, in lower case.
const SUBJECTS: [(&str, &str); 16] = [
    ("Carts and checkout", "cart checkout applydiscount removediscount paymentoptions"),
    (
        "Imports and exports",
        "productimport productexport imported movereport moveproof woocommerce fetchshop proposezones",
    ),
    ("Prices and discounts", "price discount customergroup markets currencies"),
    ("Gift cards", "giftcard"),
    (
        "Products and categories",
        "product categor stock location bundle onhand picture fileupload reviews createreview publishreview rejectreview toreview suggestions missed",
    ),
    ("Draft orders", "draft"),
    ("Payments, refunds and returns", "payment paid balance refund return withdrawal"),
    ("Orders and fulfilment", "order fulfillment tracking download label"),
    ("Invoices and reports", "invoice report sales visitors"),
    ("Shipping and tax", "destination shipping tax countr"),
    ("Content and translations", "page post menu section layout terms redirect paths translation contact newsletter"),
    ("Staff and API keys", "staff invitation apikey totp recoverycode admin"),
    ("Webhooks and apps", "webhook app panel"),
    ("Running a shop", "deadletter outbox saga queues operator search backup recovery problems poison secrets"),
    ("Settings and connections", "shop font renderemail setup connect demo field"),
    (
        "Customers and accounts",
        "erasure retention customer user account guest address email password profile session login logout mydata me",
    ),
];

/// Returns the page.
pub fn page() -> String {
    let mut types = BTreeMap::new();
    for definition in parse_schema(gateway::sdl()).unwrap().definitions {
        if let TypeSystemDefinition::Type(Positioned { node, .. }) = definition {
            types.insert(node.name.to_string(), node);
        }
    }
    let mut page = INTRODUCTION.to_owned();
    let mut subjects: BTreeMap<&str, ([Vec<String>; 3], String)> = BTreeMap::new();
    for (column, root) in ROOTS.into_iter().enumerate() {
        let definition = types.remove(root).unwrap();
        let TypeKind::Object(object) = definition.kind else { panic!("{root} is not an object") };
        page += &format!("- **{root}:** {}\n", text(&definition.description));
        for Positioned { node: field, .. } in object.fields {
            let name = field.name.node.to_lowercase();
            let subject = SUBJECTS.iter().find(|(_, parts)| parts.split(' ').any(|part| name.contains(part)));
            let (title, _) = subject.unwrap_or_else(|| panic!("add a part of {name} to SUBJECTS"));
            let (links, sections) = subjects.entry(title).or_default();
            links[column].push(format!("[{}](#{}{name})", field.name, root.to_lowercase()));
            *sections += &operation(root, &field, &mut types);
        }
    }
    page += "\n| Subject | Queries | Mutations | Subscriptions |\n|---|---|---|---|\n";
    for (title, (links, _)) in &subjects {
        page += &format!("| **{title}** | {} |\n", links.each_ref().map(|links| links.join(", ")).join(" | "));
    }
    page.extend(subjects.iter().map(|(title, (_, sections))| format!("\n## {title}\n{sections}")));
    page += "\n## Types\n";
    page.extend(types.values().map(|definition| type_section("###", definition)));
    page
}

/// Describes an operation, and takes its own input and payload out of `types`.
fn operation(root: &str, field: &FieldDefinition, types: &mut BTreeMap<String, TypeDefinition>) -> String {
    let (name, description) = (field.name.node.as_str(), field_text(field));
    let mut section = format!("\n### {root}.{name}\n\n{description}\n\nReturns {}.\n", link(&field.ty.node));
    section += &table("Argument | Type", field.arguments.iter().map(input_row).collect());
    for suffix in ["Input", "Payload"] {
        let own = types.remove(&format!("{}{}{suffix}", name[..1].to_uppercase(), &name[1..]));
        section.extend(own.map(|definition| type_section("####", &definition)));
    }
    section
}

fn type_section(level: &str, definition: &TypeDefinition) -> String {
    let members = match &definition.kind {
        TypeKind::Scalar => String::new(),
        TypeKind::Object(object) => table("Field | Type", object.fields.iter().map(field_rows).collect()),
        TypeKind::InputObject(input) => table("Input field | Type", input.fields.iter().map(input_row).collect()),
        TypeKind::Enum(choice) => {
            let values = choice.values.iter().map(|value| &value.node);
            table("Value", values.map(|one| format!("| `{}` | {} |\n", one.value, text(&one.description))).collect())
        }
        TypeKind::Interface(_) | TypeKind::Union(_) => panic!("add a layout for the kind of {}", definition.name),
    };
    format!("\n{level} {}\n\n{}\n{members}", definition.name, text(&definition.description))
}

fn table(headings: &str, rows: String) -> String {
    let rule = "---|".repeat(headings.split('|').count());
    if rows.is_empty() { rows } else { format!("\n| {headings} | Description |\n|---|{rule}\n{rows}") }
}

/// Returns a field's row, and one for each of its arguments.
fn field_rows(Positioned { node: field, .. }: &Positioned<FieldDefinition>) -> String {
    let mut rows = format!("| `{}` | {} | {} |\n", field.name, link(&field.ty.node), field_text(field));
    rows.extend(field.arguments.iter().map(|argument| input_row(argument).replacen('|', "| ↳ argument", 1)));
    rows
}

fn input_row(Positioned { node: input, .. }: &Positioned<InputValueDefinition>) -> String {
    let default = input.default_value.as_ref().map(|value| format!(" = `{value}`")).unwrap_or_default();
    format!("| `{}` | {}{default} | {} |\n", input.name, link(&input.ty.node), text(&input.description))
}

fn link(of: &Type) -> String {
    match of.to_string().trim_matches(['[', ']', '!']) {
        "Boolean" | "Float" | "ID" | "Int" | "String" => format!("`{of}`"),
        name => format!("[`{of}`](#{})", name.to_lowercase()),
    }
}

/// Returns a field's description, after the reason for its deprecation.
fn field_text(field: &FieldDefinition) -> String {
    let reason = field.directives.iter().find_map(|directive| directive.node.get_argument("reason"));
    let notice = reason.map(|reason| format!("**Deprecated.** {} ", reason.node.to_string().trim_matches('"')));
    notice.unwrap_or_default() + &text(&field.description)
}

fn text(description: &Option<Positioned<String>>) -> String {
    description.as_ref().map(|text| cell(&text.node)).unwrap_or_default()
}
