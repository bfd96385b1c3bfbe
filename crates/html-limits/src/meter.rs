//! A sink for html5ever that measures the parser's work instead of building a tree.

use std::borrow::Cow;
use std::cell::Cell;
use std::rc::Rc;

use html5ever::tendril::StrTendril;
use html5ever::tree_builder::{ElementFlags, NodeOrText, QuirksMode, Tracer, TreeSink};
use html5ever::{Attribute, QualName};

/// The cost of copying and sorting or hashing an attribute, relative to looking at an element.
const ATTRIBUTE_STEPS: usize = 4;

#[derive(Default)]
pub(crate) struct Node {
    /// `None` unless it is an element.
    name: Option<QualName>,
    is_integration_point: bool,
    attributes: Cell<usize>,
    last_count: Cell<usize>,
}

#[derive(Default)]
pub(crate) struct Meter {
    /// The length of the tags of all created elements.
    pub tag_bytes: Cell<usize>,
    /// How often the parser has looked at an element.
    pub steps: Cell<usize>,
    /// The nodes that are open or will be reopened, as traced since [`Meter::start_count`].
    pub open: Cell<usize>,
    count: Cell<usize>,
    /// Elements that can leave a marker in the list of formatting elements. Tracing skips markers, but searches do not.
    markers: Cell<usize>,
}

impl Meter {
    pub fn start_count(&self) {
        self.open.set(0);
        add(&self.count, 1);
        add(&self.steps, self.markers.get());
    }
}

fn add(counter: &Cell<usize>, amount: usize) {
    counter.set(counter.get() + amount);
}

impl Tracer for Meter {
    type Handle = Rc<Node>;

    fn trace_handle(&self, node: &Rc<Node>) {
        add(&self.steps, 1);
        if node.last_count.replace(self.count.get()) == self.count.get() {
            // An open formatting element is traced twice. The parser compares its attributes with each new one's.
            add(&self.steps, ATTRIBUTE_STEPS * node.attributes.get());
        } else {
            add(&self.open, 1);
        }
    }
}

impl TreeSink for Meter {
    type Handle = Rc<Node>;
    type Output = ();
    type ElemName<'a> = &'a QualName;

    fn create_element(&self, name: QualName, attributes: Vec<Attribute>, flags: ElementFlags) -> Rc<Node> {
        let length = |attribute: &Attribute| attribute.name.local.len() + attribute.value.len() + " =''".len();
        add(&self.tag_bytes, 2 * name.local.len() + "<></>".len() + attributes.iter().map(length).sum::<usize>());
        add(&self.steps, ATTRIBUTE_STEPS * attributes.len() * self.open.get());
        add(&self.markers, usize::from(matches!(&*name.local, "applet" | "marquee" | "object" | "template")));
        Rc::new(Node {
            name: Some(name),
            is_integration_point: flags.mathml_annotation_xml_integration_point,
            attributes: Cell::new(attributes.len()),
            last_count: Cell::new(0),
        })
    }

    fn add_attrs_if_missing(&self, node: &Rc<Node>, attributes: Vec<Attribute>) {
        add(&node.attributes, attributes.len());
        add(&self.steps, ATTRIBUTE_STEPS * node.attributes.get());
    }

    fn elem_name<'a>(&'a self, node: &'a Rc<Node>) -> &'a QualName {
        add(&self.steps, 1);
        node.name.as_ref().expect("the parser asks only for the names of elements")
    }

    fn same_node(&self, a: &Rc<Node>, b: &Rc<Node>) -> bool {
        add(&self.steps, 1);
        Rc::ptr_eq(a, b)
    }

    fn is_mathml_annotation_xml_integration_point(&self, node: &Rc<Node>) -> bool {
        node.is_integration_point
    }

    fn get_document(&self) -> Rc<Node> {
        Rc::default()
    }

    fn get_template_contents(&self, _: &Rc<Node>) -> Rc<Node> {
        Rc::default()
    }

    fn create_comment(&self, _: StrTendril) -> Rc<Node> {
        Rc::default()
    }

    fn create_pi(&self, _: StrTendril, _: StrTendril) -> Rc<Node> {
        Rc::default()
    }

    fn finish(self) {}
    fn parse_error(&self, _: Cow<'static, str>) {}
    fn set_quirks_mode(&self, _: QuirksMode) {}
    fn append(&self, _: &Rc<Node>, _: NodeOrText<Rc<Node>>) {}
    fn append_before_sibling(&self, _: &Rc<Node>, _: NodeOrText<Rc<Node>>) {}
    fn append_based_on_parent_node(&self, _: &Rc<Node>, _: &Rc<Node>, _: NodeOrText<Rc<Node>>) {}
    fn append_doctype_to_document(&self, _: StrTendril, _: StrTendril, _: StrTendril) {}
    fn remove_from_parent(&self, _: &Rc<Node>) {}
    fn reparent_children(&self, _: &Rc<Node>, _: &Rc<Node>) {}
}
